/** The PowerPoint files of a lecture and of a run are sound packages, and hold what the handout shows. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { deflate } from '#scenario';
import { NETWORKS } from '../../src/ui/course/lesson/from-run/networks.testkit.ts';
import { ClusterPage } from '../support/cluster-page.ts';
import { header } from '../support/controls.ts';
import { expect, test } from '../support/test.ts';

const TITLE = '<b>选举</b> & "votes" =1+1';
const LESSON =
  'scenario: Votes\nsteps:\n  at 10ms: scene "Waiting <a:t>": Nobody leads.\n  ask "Who will lead?": nodes[n].role == "leader"\n  when leader: scene "Elected": It has won.\n';

/** Downloads the file, checks its package, and returns the text of its slides and of its notes. */
async function download(page, context) {
  const [file] = await Promise.all([
    page.waitForEvent('download', { timeout: 120_000 }),
    page.getByRole('button', { name: 'Download for PowerPoint' }).click({ timeout: 120_000 }),
  ]);
  const parts = unzipSync(readFileSync(await file.path()));
  const sources = Object.entries(parts).flatMap(([name, bytes]) => (/\.(xml|rels)$/.test(name) ? [[name, strFromU8(bytes)]] : []));
  // The product's page forbids parsing markup.
  const parser = await context.newPage();
  const read = await parser.evaluate(
    (all) =>
      all.map(([name, source]) => {
        const xml = new DOMParser().parseFromString(source, 'application/xml');
        const attributes = (selector, attribute) => [...xml.querySelectorAll(selector)].map((each) => each.getAttribute(attribute));
        return {
          name,
          error: xml.querySelector('parsererror')?.textContent,
          targets: attributes('Relationship:not([TargetMode])', 'Target'),
          links: attributes('Relationship[TargetMode]', 'Target'),
          declared: attributes('Override', 'PartName'),
          ids: attributes('cNvPr', 'id'),
          misplaced: xml.querySelectorAll('r ~ pPr').length,
          rows: [...xml.querySelectorAll('tr')].map((row) => [...row.querySelectorAll('tc')].map((cell) => cell.textContent.trim())),
          descriptions: attributes('pic cNvPr', 'descr'),
          text: [...xml.querySelectorAll('t')].map((each) => each.textContent).join('\n'),
        };
      }),
    sources,
  );
  await parser.close();
  expect(read.filter(({ error }) => error !== undefined)).toEqual([]);
  const named = read.flatMap(({ name, targets, declared }) =>
    [...targets, ...declared].map((target) => posix.resolve('/', posix.dirname(posix.dirname(name)), target).slice(1)),
  );
  expect(named.filter((name) => !(name in parts))).toEqual([]);
  const slides = read.filter(({ name }) => /^ppt\/slides\/slide\d+\.xml$/.test(name));
  expect(slides.filter(({ ids, misplaced }) => misplaced > 0 || new Set(ids).size < ids.length)).toEqual([]);
  const notes = read.filter(({ name }) => name.startsWith('ppt/notesSlides/')).map(({ text }) => text);
  return { slides, notes: notes.join(), links: read.flatMap(({ links }) => links) };
}

test('a handout becomes slides, whose answers and speaker notes follow its checkboxes', async ({ page, context }) => {
  const parts = [
    { type: 'slide', title: 'Terms', text: 'A term has\n\n- at most one leader\n- a number', notes: 'Only for me' },
    { type: 'own', id: 'a', source: LESSON },
  ];
  await page.goto(`./#lecture?lecture=${await deflate(JSON.stringify({ version: 2, title: TITLE, parts }))}&show=handout`);
  const whole = await download(page, context);
  expect(whole.slides.map(({ text }) => text.split('\n')[0])).toEqual([TITLE, 'Terms', 'Waiting <a:t>', 'Who will lead?', 'Elected']);
  expect(whole.slides[1].text).toContain('at most one leader');
  expect(whole.slides[2].descriptions[0]).toMatch(/node/i);
  expect(whole.notes).not.toContain('Only for me');

  await page.getByRole('checkbox', { name: 'With answers' }).uncheck();
  await page.getByRole('checkbox', { name: 'With speaker notes' }).check();
  const forStudents = await download(page, context);
  expect(forStudents.slides.map(({ text }) => text).join()).not.toMatch(/Elected|Answer/);
  expect(forStudents.notes).toContain('Only for me');
});

test('a table, a link and the drawing of a proof reach their slides, and a slide says if a link is too long', async ({ page, context }) => {
  const table = 'See [the paper](https://raft.github.io/raft.pdf) first.\n\n| Nodes | Majority |\n| --- | --- |\n| 3 | 2 |\n| 5 |';
  const parts = [
    { type: 'slide', title: 'Table', text: table },
    { type: 'slide', title: 'Link', text: `[A](#${'a'.repeat(1_990)})` },
    { type: 'slide', title: 'Proof', text: '![Majorities overlap.](picture:proof-overlap)' },
  ];
  await page.goto(`./#lecture?lecture=${await deflate(JSON.stringify({ version: 2, title: 'Mixed', parts }))}&show=handout`);
  const { slides, links } = await download(page, context);
  expect(slides[1].rows).toEqual([
    ['Nodes', 'Majority'],
    ['3', '2'],
    ['5', ''],
  ]);
  expect(links).toEqual(['https://raft.github.io/raft.pdf']);
  expect(slides.map(({ text }) => text.includes('A link was left out')).slice(0, 4)).toEqual([false, false, true, false]);
  await expect(page.getByText(/Some links are too long/)).toBeVisible();
  expect(slides[3].descriptions).toEqual(['V took part in both decisions']);
  expect(slides[3].text.split('\n')[0]).toBe('Proof · Majorities overlap');
  expect(slides[3].text).not.toContain('1. 1.');
});

test('Export gives the story of a run, and each slide links to its step', async ({ page, context }) => {
  const cluster = new ClusterPage(page);
  await page.goto(`./${NETWORKS.chain}`);
  await cluster.settled();
  await header(page).export.click();
  await page.getByRole('button', { name: 'Slides for PowerPoint' }).click();
  const { slides, links } = await download(page, context);
  expect(slides).toHaveLength(3);
  expect(slides[0].text).toContain('What happens next?');
  await page.goto(links[0]);
  await expect(cluster.root).toHaveAttribute('data-frame', '14');
});
