import type { Locator } from './test.ts';

/** Sends the events by which Chromium performs a control's default action for a screen reader. */
export async function pressAsScreenReader(control: Locator): Promise<void> {
  await control.focus();
  const mouse = { pointerType: 'mouse', width: 1, height: 1, pressure: 0, buttons: 1, bubbles: true, cancelable: true };
  await control.evaluate((element, fields) => {
    element.dispatchEvent(new PointerEvent('pointerdown', fields));
    element.dispatchEvent(new PointerEvent('click', { ...fields, detail: 1 }));
  }, mouse);
}
