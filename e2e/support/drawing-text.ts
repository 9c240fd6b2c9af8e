import type { Locator } from 'playwright/test';

/**
 * Writes what an element draws as an indented outline: its parts' style classes, data attributes,
 * term colours and words. It has no coordinates, so a change of layout leaves it alone.
 */
export function drawingText(element: Locator): Promise<string> {
  return element.evaluateAll((roots) => {
    const LAYOUT_ATTRIBUTES = ['side', 'detail', 'tip'];
    const describe = (part: HTMLElement): string => {
      const classes = [...part.classList].map((name) => `.${name.split('_')[1] ?? name}`);
      const data = Object.entries(part.dataset)
        .filter(([name, value]) => value !== 'false' && !LAYOUT_ATTRIBUTES.includes(name))
        .map(([name, value]) => (value === 'true' || value === '' ? name : `${name}=${value}`));
      const colours = part.style.cssText.match(/--term-\d+/g) ?? [];
      const struck = part.localName === 'del' ? ['del'] : [];
      return [...new Set([...struck, ...classes, ...data, ...colours])].join(' ');
    };
    const outline = (node: Node): readonly string[] => {
      if (node instanceof Text) return node.data.trim() === '' ? [] : [`"${node.data.trim()}"`];
      const part = node as HTMLElement;
      if (part.localName === 'title' || getComputedStyle(part).display === 'none') return [];
      const head = describe(part);
      const children = [...part.childNodes].flatMap(outline);
      if (head === '') return children;
      if (children.every((line) => line.startsWith('"'))) return [[head, ...children].join(' ')];
      return [head, ...children.map((line) => `  ${line}`)];
    };
    return roots.flatMap(outline).join('\n');
  });
}
