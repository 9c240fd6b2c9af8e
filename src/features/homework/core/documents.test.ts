import { expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { documentFragment, readDocuments } from './documents.ts';

const resultOf = (student) => ({
  format: 'flotilla-result',
  version: 1,
  assignment: '0123456789abcdef',
  title: 'Week 3',
  student,
  name: '',
  answers: { '1.1': '2' },
  solutions: {},
});
const STUDENTS = Array.from({ length: sampleSize(12, 3) }, (_, i) => `s${i}`);
const FRAGMENTS = await Promise.all(STUDENTS.map((student) => documentFragment(resultOf(student))));
const studentsIn = (text) => readDocuments(text).map((read) => (read.ok ? read.document.student : read.problem.code));

test.each([
  ['\n', '\n'],
  ['\r\n> ', '\r\n> \r\n> '],
  [' \r\n', '\r\nThanks\r\nAda\r\nLovelace\r\nGroup-2\r\nLondon\r\n'],
])('every link is read, wherever %j wraps it', (lineBreak, between) => {
  for (let length = 0; length < 72; length++) {
    const links = FRAGMENTS.map((fragment) => `https://example.org/${'x'.repeat(length)}${fragment}`);
    const text = links.map((link) => link.replace(/.{72}(?!$)/g, `$&${lineBreak}`) + between).join('');
    expect(studentsIn(text), `path of ${length} characters`).toEqual(STUDENTS);
  }
});

test('a link that appears whole and wrapped is read once', () => {
  expect(studentsIn(`<a href="${FRAGMENTS[0]}">${FRAGMENTS[0].replace(/.{50}/g, '$&\n')}</a>`)).toEqual(['s0']);
});

test('links that are cut to the same beginning are each listed', () => {
  expect(studentsIn(`${FRAGMENTS[0].slice(0, 50)}.\n`.repeat(3))).toEqual(['cut-off', 'cut-off', 'cut-off']);
});

test('a wrapped link is refused for its content, not as incomplete', async () => {
  const fragment = await documentFragment({ ...resultOf('s1'), version: 99 });
  expect(studentsIn(fragment.replace(/.{72}/g, '$&\n'))).toEqual(['later-version']);
});
