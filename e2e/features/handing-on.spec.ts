/** What a lecture keeps when it becomes a PowerPoint file or a link, and what Grade asks about a corrected question. */
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { deflate } from '#scenario';
import { teach } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const button = (page, name) => page.getByRole('button', { name, exact: true }).first();
const addressOf = async (parts) => `./#lecture?lecture=${await deflate(JSON.stringify({ version: 2, title: 'Week 3', parts }))}`;

test('PowerPoint keeps bold text and code, and gives a plot the width of its slide', async ({ page }) => {
  const parts = [
    { type: 'slide', title: 'State', text: 'It is **persistent**, like `votedFor`.' },
    { type: 'experiment', title: 'Timeouts', experiment: 'figure-16-top' },
  ];
  await page.goto(`${await addressOf(parts)}&show=handout`);
  await expect(teach(page).handout).toHaveAttribute('aria-busy', 'false', { timeout: 60_000 });
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download for PowerPoint').click()]);
  const files = unzipSync(readFileSync(await file.path()));
  const [text, plot] = [2, 3].map((number) => strFromU8(files[`ppt/slides/slide${number}.xml`]));
  const runWith = (word) => text.split('<a:r>').find((run) => run.includes(`>${word}<`));
  expect(runWith('persistent')).toContain('b="1"');
  expect(runWith('votedFor')).toContain('Courier New');
  const slideWidth = 12_192_000;
  expect(Number(/<p:pic>.*<a:ext cx="(\d+)"/s.exec(plot)[1]) / slideWidth).toBeGreaterThan(0.85);
});

test('Share says once that a link is too long for a QR code', async ({ page }) => {
  const text = Array.from({ length: 380 }, (_, at) => ((at + 1) ** 3 * 7_919) % 99_991)
    .map((number) => number.toString(36))
    .join(' ');
  await page.goto(await addressOf([{ type: 'slide', title: 'Long', text }]));
  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('textbox').first()).toHaveValue(/^.{1501,2000}$/);
  await expect(dialog.getByText(/QR code/)).toHaveCount(1);
});

test('a handout keeps the reader’s place after an update has changed its title', async ({ page }) => {
  const parts = Array.from({ length: 30 }, (_, at) => ({ type: 'slide', title: `Slide ${at}`, text: 'A line.' }));
  await page.goto(`${await addressOf(parts)}&show=handout`);
  const heading = page.getByRole('heading', { name: 'Slide 25' });
  await heading.click();
  // Release 3.0.0 stored the page's title, and no address.
  await page.addInitScript(() => {
    const stored = JSON.parse(sessionStorage.getItem('flotilla/reading') ?? '[]');
    if (stored.length > 0)
      sessionStorage.setItem('flotilla/reading', JSON.stringify(stored.map(({ address: _, ...rest }) => ({ ...rest, title: 'Handout' }))));
  });
  await page.reload();
  await expect(heading).toBeInViewport();
});

test('Grade asks whether a question with a corrected key and text is the same, and keeps the answer', async ({ page }) => {
  const stored = JSON.parse(readFileSync(new URL('../../tests/released/golden/grading-confirmed-files.json', import.meta.url), 'utf8'));
  const [handedOut] = Object.values(stored).map((text) => JSON.parse(text));
  const items = handedOut.items.with(0, { ...handedOut.items[0], text: 'One vote is forgotten.', outcome: 'stalls' });
  await page.goto('./#teach');
  await page.evaluate((all) => Object.assign(localStorage, all), {
    ...stored,
    'flotilla/homework/draft': JSON.stringify({ ...handedOut, items }),
  });
  await page.reload();
  await button(page, 'Grade results').click();
  await button(page, 'Open').click();
  const wrongMarks = page.getByRole('region', { name: 'Results', exact: true }).getByRole('img', { name: /^Wrong/ });
  await expect(wrongMarks).toHaveCount(2);
  await page.getByLabel('Yes, grade the earlier answers').check();
  await page.reload();
  await expect(wrongMarks).toHaveCount(5);
});
