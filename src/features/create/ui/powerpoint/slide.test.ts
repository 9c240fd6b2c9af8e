import { strFromU8, unzipSync } from 'fflate';
import { expect, test, vi } from 'vitest';
import { runLesson } from '#scenario';
import { EN } from '#view/text';
import { CREATE_WORDS } from '../../text/index.ts';
import { fitSlide } from './fit-slide.ts';
import { leastWidth, sum } from './fit-text.ts';
import { lessonSlides } from './lesson-slides.ts';
import { LAYOUTS, plain, textOf } from './slide.ts';
import { writePptx } from './write-pptx.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

const picture = { address: '', description: '', isWide: true };
const words = (count) => 'word '.repeat(count);
const tableOf = (...rows) => ({ rows: rows.map((cells) => cells.map(plain)) });
const slidesOf = (...blocks) => fitSlide({ title: 'T', blocks });

test('a long title gets smaller type, and a Chinese character counts as wider than a letter', () => {
  const sizeOf = (title) => fitSlide({ title, blocks: [] })[0].titleSize;
  expect(sizeOf('Elections')).toBe(28);
  expect(sizeOf(words(30))).toBeLessThan(24);
  expect(sizeOf('选'.repeat(50))).toBeLessThan(sizeOf('x'.repeat(50)));
});

test('a short note stands above the picture, and a long one beside it', () => {
  const layoutOf = (count) => fitSlide({ title: 'T', blocks: [plain(words(count))], picture })[0].layout;
  expect([20, 90, 150].map(layoutOf)).toEqual(['Scene', 'Scene with more text', 'Text and picture']);
});

test.each([words(2_000), '选'.repeat(5_000), 'x'.repeat(5_000)])('text that is too long continues, and none of it is lost (%#)', (text) => {
  const slides = slidesOf(plain(text));
  expect(slides.length).toBeGreaterThan(2);
  expect(slides.flatMap(({ body }) => body.map(textOf)).join('')).toBe(text);
});

test('a table stays together with the texts and the picture that fit, in their order', () => {
  const table = tableOf(['a', 'b'], ['1', '2']);
  const contentOf = (slides) => slides.map(({ layout, body }) => `${layout}: ${body.map(textOf).join().slice(0, 6)}`);
  const blocks = [plain('Before'), table, plain('After')];
  const below = { paragraphs: [plain('After')] };
  expect(slidesOf(...blocks)).toMatchObject([{ layout: 'Table', body: [plain('Before')], below }]);
  expect(fitSlide({ title: 'T', blocks, picture })).toMatchObject([
    { layout: 'Table and picture', body: [plain('Before')], below, picture },
  ]);
  expect(contentOf(slidesOf(table, plain(words(330))))).toEqual(['Table: ', 'Text: word w']);
  expect(contentOf(slidesOf(plain(words(200)), table))).toEqual(['Text: word w', 'Table: ']);
  const long = tableOf(...Array(10).fill(['a', words(14)]));
  expect(contentOf(fitSlide({ title: 'T', blocks: [plain('Before'), long, plain('Figure')], picture }))).toEqual([
    'Table: Before',
    'Scene: Figure',
  ]);
});

test('code needs more room than the same word in prose', () => {
  expect(leastWidth({ runs: [{ text: 'lastApplied', isCode: true }] }, 20)).toBeGreaterThan(leastWidth(plain('lastApplied'), 20));
});

test('a long table continues on further slides, and each of its pieces has the header', () => {
  const table = tableOf(...Array.from({ length: 41 }, (_row, at) => [`${at}`, words(at)]));
  const tables = slidesOf(table).map((slide) => slide.table);
  expect(tables.length).toBeGreaterThan(2);
  expect(tables.filter(({ rows }) => rows[0] !== table.rows[0])).toEqual([]);
  expect(tables.flatMap(({ rows }) => rows.slice(1))).toEqual(table.rows.slice(1));
});

test.each([
  ['a narrow column beside a long text', tableOf(['Message', 'Use'], ['InstallSnapshot', words(100)])],
  ['a row that is taller than a slide', tableOf(['a', 'b'], ['InstallSnapshot', words(900)])],
  [
    'thirty columns',
    tableOf(
      Array(30).fill('h'),
      Array.from({ length: 30 }, (_cell, at) => `AppendEntries${at}`),
    ),
  ],
])('each column fits its longest word, and the table stays on its slide: %s', (_what, whole) => {
  const tables = slidesOf(whole).map(({ table }) => table);
  for (const { rows, widths, heights, size } of tables) {
    expect(rows.flatMap((row) => row.filter((cell, at) => leastWidth(cell, size) > widths[at] + 1e-9))).toEqual([]);
    expect(sum(widths)).toBeCloseTo(LAYOUTS.Table.table.w);
    expect(sum(heights)).toBeLessThanOrEqual(LAYOUTS.Table.table.h);
  }
  const wordsIn = (all) => new Set(all.flatMap(({ rows }) => rows.flat().flatMap((cell) => textOf(cell).match(/\S+/g) ?? [])));
  expect(wordsIn(tables)).toEqual(wordsIn([whole]));
});

test('the title slide lists the parts, or else the next slides do', () => {
  const withParts = (count) => fitSlide({ title: 'T', blocks: [], contents: Array(count).fill('12. The consistency check') });
  expect(withParts(20).map(({ contents }) => contents.columns.flat().length)).toEqual([20]);
  expect(withParts(100).flatMap(({ body }) => body)).toHaveLength(100);
});

test('an answer is on the slide after its question, and without answers on none', () => {
  const source =
    'scenario: Votes\nsteps:\n  at 10ms: scene "Waiting": Nobody leads.\n  ask "Who will lead?": nodes[n].role == "leader"\n  when leader: scene "Elected": It has won.\n';
  const { run } = runLesson(source, 'en');
  const textsOf = (hasAnswers) =>
    lessonSlides(run, [], { title: 'Votes', hasAnswers }, { ...EN, ...CREATE_WORDS.en }).map(({ title, blocks }) => [
      title,
      ...blocks.map(textOf),
    ]);
  const asked = [['Waiting', 'Nobody leads.'], ['Who will lead?']];
  expect(textsOf(true)).toEqual([...asked, ['Elected', expect.stringMatching(/^Answer: node \d$/), 'It has won.']]);
  expect(textsOf(false)).toEqual(asked);
});

test('without answers, a slide omits the text that may answer its question', () => {
  const question = { text: 'Is it committed?', frame: 1, choices: [] };
  const steps = [{ frame: 1, name: 'x=7 is committed', note: 'All have it.', question, mayTellAnswer: true }];
  const slides = lessonSlides({ steps }, [], { title: 'T', hasAnswers: false }, { ...EN, ...CREATE_WORDS.en });
  expect(slides.map(({ title, blocks }) => [title, ...blocks])).toEqual([['Is it committed?']]);
});

test('the file follows the rules of the schemas that the library breaks', async () => {
  const link = { text: 'paper', address: 'https://example.org/a|b?q="x"[1]&r=100%#中#2' };
  const blocks = [{ runs: [{ text: 'The paper is this ' }, link] }, { ...plain('deep'), level: 12, marker: 3 }, tableOf(['a'], ['1'])];
  const slides = [
    { title: '选举', blocks: [], contents: ['1. 列表'], notes: '备注' },
    { title: '列表', blocks },
  ];
  const bytes = await writePptx(slides, { title: '', language: 'zh-CN', onProgress() {}, signal: new AbortController().signal });
  const parts = Object.fromEntries(Object.entries(unzipSync(bytes)).map(([name, content]) => [name, strFromU8(content)]));
  const namesWith = (text) => Object.keys(parts).filter((name) => parts[name].includes(text));
  expect(namesWith('type="ctrTitle"').filter((name) => name.startsWith('ppt/slides/'))).toEqual(['ppt/slides/slide1.xml']);
  expect(namesWith('theme2.xml').sort()).toEqual(['[Content_Types].xml', 'ppt/notesMasters/_rels/notesMaster1.xml.rels']);
  expect(parts['ppt/theme/theme2.xml']).toContain('<a:theme');
  expect(namesWith('<a:ln></a:ln>')).toEqual([]);
  expect(parts['ppt/notesSlides/notesSlide1.xml']).not.toContain('en-US');
  expect(parts['ppt/slides/slide2.xml']).toMatch(/The paper is this <\/a:t>.*hlinkClick.*>paper<.*lvl="8".*startAt="3"/s);
  expect(parts['ppt/slides/_rels/slide2.xml.rels']).toContain('"https://example.org/a%7Cb?q=%22x%22%5B1%5D&amp;r=100%25#%E4%B8%AD%232"');
  expect(parts['ppt/slides/slide3.xml']).toContain('<a:tblPr firstRow="1"/>');
});
