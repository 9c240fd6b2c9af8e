/** The README's animation: a user drops a message and crashes the leader. */
import type { Locator, Page } from 'playwright';
import { settled } from './picture-list.ts';

/** Records a frame that is shown for that many milliseconds. */
type TakeFrame = (millis: number) => Promise<void>;

const POINTER_FRAMES = 5;

/** Screenshots have no mouse pointer, so one is drawn. */
function drawPointer({ x, y }: { readonly x: number; readonly y: number }): void {
  const pointer = document.getElementById('pointer') ?? document.body.appendChild(document.createElement('i'));
  pointer.id = 'pointer';
  Object.assign(pointer.style, {
    position: 'fixed',
    zIndex: 999,
    left: `${x}px`,
    top: `${y}px`,
    width: '22px',
    height: '32px',
    background: '#b84300',
    clipPath: 'polygon(0 0, 100% 64%, 58% 66%, 78% 95%, 58% 100%, 38% 72%, 0 92%)',
    pointerEvents: 'none',
  });
}

async function play(page: Page, take: TakeFrame): Promise<void> {
  let pointer = { x: 520, y: 300 };
  const show = async (millis: number): Promise<void> => {
    await settled(page);
    await page.waitForTimeout(700);
    await take(millis);
  };
  const click = async (target: Locator, millis: number): Promise<void> => {
    const box = await target.boundingBox();
    if (box === null) throw new Error(`${target} is not visible.`);
    for (let left = POINTER_FRAMES; left > 0; left--) {
      const { x, y } = pointer;
      pointer = { x: x + (box.x + box.width / 2 - x) / left, y: y + (box.y + box.height / 2 - y) / left };
      await page.evaluate(drawPointer, pointer);
      await take(left === 1 ? 400 : 70);
    }
    await page.mouse.click(pointer.x, pointer.y);
    await page.mouse.move(0, 0);
    await show(millis);
  };
  const stepUntil = async (headline: RegExp): Promise<void> => {
    const heading = page.locator('[data-part="sentence"]').getByRole('heading', { name: headline });
    for (let presses = 0; (await heading.count()) === 0; presses++) {
      if (presses > 30) throw new Error(`No step says ${headline}.`);
      await page.keyboard.press('ArrowRight');
      await show(550);
    }
    await take(1_200);
  };
  const button = (name: RegExp): Locator => page.getByRole('button', { name }).first();

  // The first frame is also the still picture, so it already shows the write on its way.
  await page.keyboard.press('.');
  await settled(page);
  await button(/^Write/).click();
  await page.mouse.move(0, 0);
  await show(1_800);
  await click(
    page
      .locator('[data-message]')
      .and(page.getByLabel(/AppendEntries.*to node 5/))
      .locator('> g:visible')
      .first(),
    700,
  );
  await click(button(/^Drop/), 1_600);
  await stepUntil(/^x=\d+ is committed/);
  await click(button(/^Crash the leader/), 1_600);
  await stepUntil(/wins the election/);
  await take(1_500);
}

export const ANIMATION = { name: 'drop-and-crash', address: '#calm-election?step=57', width: 1000, height: 620, play } as const;
