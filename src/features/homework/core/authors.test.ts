import { expect, test } from 'vitest';
import { grade } from './class.testkit.ts';

const SHARED = [
  ['cy.json', '1002', 'Cy Diaz', 1],
  ['bo.json', '1002', 'Bo Chen', 2],
];
const UPLOAD = ['submissions/diazcy_2_77_r.json', '1002', 'Cy Diaz'];

const scoresOf = (files) => grade(undefined, files).book.results.map(({ name, score }) => `${name} ${score}`);

test('two students who typed one id keep their own scores', () => {
  expect([scoresOf(SHARED), grade(undefined, SHARED).notes]).toEqual([
    ['Bo Chen 2', 'Cy Diaz 1'],
    ['shared-id', 'shared-id'],
  ]);
});

test('a mailed file with another name does not join an upload', () => {
  expect(scoresOf([UPLOAD, ['mail.json', '1002', '陈波', 2]])).toEqual(['陈波 2', 'Cy Diaz 1']);
});

test('a file whose name fits both authors joins neither', () => {
  expect(scoresOf([...SHARED, ['c.json', '1002', ''], ['d.json', '1002', 'Bo']])).toHaveLength(3);
});

test.each([
  ['one name contains the other', [SHARED[0], ['b.json', '1002', 'diaz']]],
  ['one has no name', [SHARED[0], ['b.json', '1002', '']]],
  ['a course system names one submitter', [UPLOAD, ['submissions/diazcy_2_78_r.json', '1002', 'Sunny']]],
])('files with one id merge if %s', (_why, files) => {
  expect(scoresOf(files)).toHaveLength(1);
});
