import type { Page } from 'playwright/test';

/** Returns the texts that are smaller than 12 pixels on the screen, and the sentences outside pictures and code that are smaller than 14. */
export function smallTexts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const small: string[] = [];
    for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
      const element = text.parentElement;
      if (element === null || (text.textContent ?? '').trim() === '' || !element.checkVisibility({ visibilityProperty: true })) continue;
      const size = Number.parseFloat(getComputedStyle(element).fontSize);
      // Of letters that stand on end, too.
      const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
      const scale = matrix === null ? 1 : Math.hypot(matrix.c, matrix.d);
      const isSentence =
        /(\S+\s+){5}.*[.?]\s*$/.test(text.textContent) && element.closest('svg, pre, code, [data-part="picture"]') === null;
      if (size * scale < (isSentence ? 14 : 12) - 0.01) small.push(`${text.textContent} ${size * scale}`);
    }
    return small;
  });
}
