import { expect, test } from 'vitest';
import { runLesson } from '#scenario';
import { EN } from '#view/text';
import { CREATE_WORDS } from '../../text/index.ts';
import { lessonSlides } from './lesson-slides.ts';
import { fitSlide } from './slide.ts';

const picture = { address: '', description: '' };
const words = (count) => 'word '.repeat(count);

test('a long title gets smaller type, and a Chinese character counts as wider than a letter', () => {
  const sizeOf = (title) => fitSlide({ title, blocks: [] })[0].titleSize;
  expect(sizeOf('Elections')).toBe(28);
  expect(sizeOf(words(30))).toBeLessThan(24);
  expect(sizeOf('选'.repeat(50))).toBeLessThan(sizeOf('x'.repeat(50)));
});

test('a short note stands above the picture, and a long one beside it', () => {
  const layoutOf = (count) => fitSlide({ title: 'T', blocks: [{ text: words(count) }], picture })[0].layout;
  expect([layoutOf(20), layoutOf(90)]).toEqual(['Scene', 'Text and picture']);
});

test.each([words(2_000), '选'.repeat(5_000)])('text that is too long continues on further slides, and none of it is lost (%#)', (text) => {
  const slides = fitSlide({ title: 'T', blocks: [{ text }] });
  expect(slides.length).toBeGreaterThan(3);
  expect(slides.flatMap(({ blocks }) => blocks.map((each) => each.text)).join('')).toBe(text);
});

test('a long table continues on further slides, and each of its pieces has the header', () => {
  const [header, ...rows] = Array.from({ length: 41 }, (_row, at) => [{ text: `${at}` }, { text: words(at) }]);
  const slides = fitSlide({ title: 'T', blocks: [{ rows: [header, ...rows] }] });
  const tables = slides.flatMap(({ blocks }) => blocks);
  expect(slides.length).toBeGreaterThan(2);
  expect(tables.filter((table) => table.rows[0] !== header)).toEqual([]);
  expect(tables.flatMap((table) => table.rows.slice(1))).toEqual(rows);
});

test('without answers, neither a question’s slide nor a later one tells the answer', () => {
  const source =
    'scenario: Votes\nsteps:\n  at 10ms: scene "Waiting": Nobody leads.\n  ask "Who will lead?": nodes[n].role == "leader"\n  when leader: scene "Elected": It has won.\n';
  const { run } = runLesson(source, 'en');
  const textOf = (hasAnswers) =>
    lessonSlides(run, [], { title: 'Votes', hasAnswers }, { ...EN, ...CREATE_WORDS.en }).map(({ title, blocks }) => [title, blocks.length]);
  expect(textOf(true)).toEqual([
    ['Waiting', 1],
    ['Who will lead?', 1],
    ['Elected', 1],
  ]);
  expect(textOf(false)).toEqual([
    ['Waiting', 1],
    ['Who will lead?', 0],
  ]);
});
