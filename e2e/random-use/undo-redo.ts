/** Checks that Undo followed by Redo restores the same page. */
import type { Page } from 'playwright/test';
import { expect } from '../support/test.ts';

/** A lesson reacts to Undo by ending, and an editor beside the stage has its own history. */
const CAN_UNDO = '[data-settled="true"][data-can-undo="true"]:not([data-lesson], [data-aside])';

/** Milliseconds. Only a failure waits so long. */
const PATIENCE = { timeout: 60_000 };

/** Returns the steps and hashes of both runs; undefined while work is pending. */
async function shownSteps(page: Page): Promise<Readonly<Record<string, string | undefined>> | undefined> {
  const [shown] = await page
    .locator('[data-settled="true"]')
    .evaluateAll((roots: HTMLElement[]) => roots.map(({ dataset: { frame, head, hash, second } }) => ({ frame, head, hash, second })));
  return shown;
}

/** Returns true if Undo would reach the run now. */
export async function canUndo(page: Page): Promise<boolean> {
  return (await page.locator(CAN_UNDO).count()) > 0 && (await page.locator('dialog[open], :popover-open, :focus:read-write').count()) === 0;
}

/** `waits`: Redo is pressed only when Undo has finished. */
export async function expectSamePageAfterRedo(page: Page, undoKey: string, redoKey: string, waits: boolean): Promise<void> {
  const before = await shownSteps(page);
  if (before === undefined) return;
  await page.keyboard.press(undoKey);
  if (waits) await expect.poll(() => shownSteps(page), PATIENCE).toBeDefined();
  await page.keyboard.press(redoKey);
  await expect.poll(() => shownSteps(page), PATIENCE).toBeDefined();
  expect(await shownSteps(page), 'Undo and Redo restore the same page').toEqual(before);
}
