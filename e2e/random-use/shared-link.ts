/** Checks that the link which the page offers opens the run that the page shows. */
import type { Page } from 'playwright/test';
import { expect } from '../support/test.ts';

/** Random use may have changed the language. */
const SHARE = /^(Share|分享)$/;
const OPEN_EMBED = /^(Open in Flotilla|在 Flotilla 中打开)/;
const PAUSE = /^(Pause|暂停)$/;

/** Milliseconds. Only a failure waits so long. */
const PATIENCE = { timeout: 120_000 };

async function settledStep(page: Page): Promise<{ frame?: string; hash?: string; second?: string }> {
  return page.locator('[data-settled="true"]').evaluate(({ dataset: { frame, hash, second } }: HTMLElement) => ({ frame, hash, second }));
}

const button = (page: Page, name: RegExp) => page.getByRole('button', { name }).and(page.locator(':enabled')).first();

/** Closes whatever stands before Share, such as a dialog or Present. Returns a reader of the link, or undefined if the screen has no run. */
async function openShare(page: Page): Promise<(() => Promise<string>) | undefined> {
  for (let presses = 0; presses < 8; presses++) {
    if ((await page.locator('[data-settled]').count()) === 0) return undefined;
    if ((await page.locator('dialog[open]').count()) === 0) {
      if (await button(page, SHARE).isVisible()) return () => linkOfDialog(page);
      if (await button(page, OPEN_EMBED).isVisible()) return () => linkOfEmbed(page);
    }
    await page.keyboard.press('Escape');
  }
  return undefined;
}

/** Returns an empty link while the dialog is not ready. */
async function linkOfDialog(page: Page): Promise<string> {
  const fields = page.locator('dialog input[readonly]');
  const link = await fields.evaluateAll(([field]) => (field as HTMLInputElement | undefined)?.value);
  if (link === undefined) await button(page, SHARE).evaluateAll(([share]) => (share as HTMLElement | undefined)?.click());
  return link ?? '';
}

async function linkOfEmbed(page: Page): Promise<string> {
  await button(page, PAUSE).evaluateAll(([pause]) => (pause as HTMLElement | undefined)?.click());
  await button(page, OPEN_EMBED).dispatchEvent('click');
  return page.evaluate(() => Reflect.get(window, 'openedAddress') ?? '');
}

/** Opens the link in `freshPage`. Returns false if there was no run to compare: a lesson's link opens its beginning. */
export async function compareSharedRun(page: Page, freshPage: () => Promise<Page>, log: string[]): Promise<boolean> {
  log.push('share');
  const readLink = await openShare(page);
  if (readLink === undefined) return false;
  let opened: { readonly link: string; readonly page: Page } | undefined;
  // The last actions may still be at work, and the link follows them.
  await expect(async () => {
    if ((await page.locator('[data-settled]').count()) === 0) return;
    const link = await readLink();
    expect(link, 'the page offers a link').not.toBe('');
    if (!/[?&]step=\d/.test(link)) return;
    const shown = await settledStep(page);
    if (link !== opened?.link) {
      log.push(`open ${link}`);
      await opened?.page.close();
      opened = { link, page: await freshPage() };
      await opened.page.goto(link);
    }
    expect(await settledStep(opened.page), 'the link opens the step shown').toEqual(shown);
  }).toPass({ ...PATIENCE, intervals: [100] });
  return opened !== undefined;
}
