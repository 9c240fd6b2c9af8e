/**
 * Compares what the page draws for each shape of mark, for the Disk view and for a decision with
 * the outlines in `screens/`. After an intended change, store them again and read the diff:
 *
 *   npm run build && npx playwright test -c e2e e2e/drawings.spec.ts --update-snapshots
 */
import { ClusterPage } from './support/cluster-page.ts';
import { drawingText } from './support/drawing-text.ts';
import { expect, type Page, test } from './support/test.ts';

// Nothing is shortened for lack of space at this size.
test.use({ viewport: { width: 1800, height: 1000 }, reducedMotion: 'reduce' });

type Drawing = readonly [name: string, link: string, selector: string];

const node = (id: number): string => `[data-mark="node"][data-node="${id}"]`;
const row = (id: number): string => `[role="row"][data-of="${id}"]`;
const CLIENT = '[data-part="stage"] [data-asked]';

const DRAWINGS: Record<string, readonly Drawing[]> = {
  ring: [
    ['halo and note: a vote', '#paper-figure-8?step=11&view=cluster', '[data-node][data-acting="true"]'],
    ['tally: votes', '#paper-figure-8?step=46&view=cluster', '[data-part="stage"] [data-tally]'],
    ['countdown: a quorum check', '#lease-drift?step=55&view=cluster', '[data-mark="quorum"]'],
    ['request: waiting', '#read-index?step=47&view=cluster', CLIENT],
    ['request: stale', '#lease-drift?step=92&view=cluster', CLIENT],
    ['the step’s message among routine ones', '#leadership-transfer?step=108&view=cluster', '[data-message]'],
    ['a partition', '#read-index?step=89&view=cluster', '[data-mark="wall"], [data-mark^="group"], [data-link]'],
    ['a crashed node', '#paper-figure-8?step=37&view=cluster', node(5)],
  ],
  logs: [
    ['check: pending', '#log-replication?step=91&view=logs', '[data-check]'],
    ['check: passed, and progress', '#paper-figure-8?step=34&view=logs', row(3)],
    ['check: failed, with its tag', '#paper-figure-7?step=14&view=logs', row(7)],
    ['comparison', '#paper-figure-8?step=44&view=logs', '[class*="_comparison_"], [data-of] [data-tone]'],
    ['cell: a read index', '#read-index?step=47&view=logs', '[data-of] [data-tone="read"]'],
    ['lost: an overwritten entry', '#paper-figure-8?step=98&view=logs', row(1)],
    ['tally: copies of an older term', '#paper-figure-8?step=37&view=logs', '[data-part="logs"] [data-counts]'],
    ['snapshot', '#paper-figure-13?step=5&view=logs', row(1)],
  ],
  disk: [
    ['an entry before its sync', '#torn-entry', 'section[aria-label="Disk of node 1"]'],
    [
      'a vote that differs from its term',
      '#leader-crash?step=118&view=disk',
      '[data-part="main-view"] [class*="_plain_"], [data-part="survivors"]',
    ],
  ],
};

/** Waits until the drawing is there and no longer changes. */
async function settledDrawing(page: Page, selector: string): Promise<string> {
  let text = '';
  await expect(async () => {
    const before = text;
    text = await drawingText(page.locator(selector));
    expect(text, selector).not.toBe('');
    expect(text).toBe(before);
  }).toPass({ intervals: [250], timeout: 15_000 });
  return text;
}

for (const [part, drawings] of Object.entries(DRAWINGS)) {
  test(`the drawings of the ${part} are as stored`, async ({ page }) => {
    const sections = [];
    for (const [name, link, selector] of drawings) {
      await new ClusterPage(page).open(link, 'learn');
      sections.push(`# ${name}\n${await settledDrawing(page, selector)}\n`);
    }
    expect(sections.join('\n')).toMatchSnapshot(`${part}.txt`);
  });
}

test('the drawing of a decision is as stored', async ({ page }) => {
  await page.goto('./#?lesson=decide/2');
  await page.getByRole('button', { name: 'Step 10 of 10' }).click();
  await page.getByRole('button', { name: /^Delete entry 7/ }).click();
  expect(`${await settledDrawing(page, '[data-part="decision"]')}\n`).toMatchSnapshot('decision.txt');
});
