/** A score reaches a row only if that student is its likely author. */
import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { classListFor, Gradebook } from './gradebook.ts';
import { SAMPLE, sheetOf } from './homework.testkit.ts';
import { resultKey } from './roster.ts';

const change = (text) => ({ type: 'change', text, outcome: 'unsafe', link: '?tab=own-raft' });
const sheet = await sheetOf({ ...SAMPLE, items: [change('A vote is forgotten.'), change('A term is forgotten.')] });

const IDS = 'ID\n1001\n1002\n1003';
const NAMES = 'ID,Name\n1001,Ann Lee\n1002,Cy Diaz\n1003,Bo Chen';
const CHINESE = '学号,姓名\n1001,李安\n1002,王芳\n1003,陈波';
const CANVAS = 'Student,ID,SIS User ID,SIS Login ID,Section\n"Lee, Ann",1,1001,al,A\n"Diaz, Cy",2,1002,cd,A\n"Chen, Bo",3,1003,bc,A';
const ANN = ['ann.json', '1001', 'Ann Lee'];

/** Each file has a path, a typed id, a typed name and a score of 1 or 2. */
function grade(list, files, decisions) {
  const marksWith = (score) =>
    [1, 2].map((at) => (at <= score ? { verdict: 'right', answer: 'unsafe' } : { verdict: 'unanswered', answer: '' }));
  const entries = files.map(([source, student, name, score = 1]) => ({ kind: 'marked', source, student, name, marks: marksWith(score) }));
  const book = new Gradebook(sheet, entries, decisions, list && classListFor(entries, strToU8(list), {}));
  const rows = Object.fromEntries([...book.listed].map(([{ id }, { source }]) => [id, source]));
  return { book, rows, notes: book.notes.map(({ kind }) => kind), results: book.results.length };
}

const SHARED = [
  ['cy.json', '1002', 'Cy Diaz', 1],
  ['bo.json', '1002', 'Bo Chen', 2],
];

test('two students who typed one id keep their own scores, and a list without names gets neither', () => {
  for (const list of [IDS, undefined]) {
    const { book, rows, notes } = grade(list, SHARED);
    expect(book.results.map(({ name, score }) => `${name} ${score}`)).toEqual(['Bo Chen 2', 'Cy Diaz 1']);
    expect(rows).toEqual({});
    expect(notes).toContain('shared-id');
  }
});

test('the lecturer gives each of them a row', () => {
  const [bo, cy] = grade(IDS, SHARED).book.results.map(resultKey);
  expect(grade(IDS, SHARED, { assigned: { [bo]: '1003', [cy]: '1002' } }).rows).toEqual({ 1002: 'cy.json', 1003: 'bo.json' });
});

test.each([
  [NAMES, 'Cy Diaz', '1002'],
  [NAMES, 'Cy', '1002'],
  [CANVAS, 'Cy Diaz', '2'],
  [CANVAS, 'Cy', '2'],
])('the cell goes to the file whose name fits the row (%#)', (list, name, id) => {
  const files = [
    ['cy.json', '1002', name, 1],
    ['bo.json', '1002', '陈波', 2],
  ];
  for (const order of [files, files.toReversed()]) expect(grade(list, order).rows).toEqual({ [id]: 'cy.json' });
});

test('a mailed file with another name does not join an upload', () => {
  const upload = 'submissions/diazcy_2_77_r.json';
  const files = [
    [upload, '1002', 'Cy Diaz', 1],
    ['mail.json', '1002', '陈波', 2],
  ];
  expect(grade(CANVAS, files).rows).toEqual({ 2: upload });
});

test('a file whose name fits both authors joins neither', () => {
  expect(grade(IDS, [...SHARED, ['c.json', '1002', ''], ['d.json', '1002', 'Bo']]).results).toBe(3);
});

test.each([
  ['one name contains the other', IDS, [SHARED[0], ['b.json', '1002', 'diaz']]],
  ['one has no name', IDS, [SHARED[0], ['b.json', '1002', '']]],
  ['both names identify the row', NAMES, ['Cy Maria Diaz', 'Diaz, Cy (Sunny)'].map((name, at) => [`${at}.json`, '1002', name])],
  [
    'a course system names one submitter',
    CANVAS,
    ['Cy Diaz', 'Sunny'].map((name, at) => [`submissions/diazcy_2_7${at}_r.json`, '1002', name]),
  ],
  ['every other student has a result', IDS, [...SHARED, ANN, ['c.json', '1003', 'Di Roe']]],
])('files with one id merge if %s', (_why, list, files) => {
  const { book, rows } = grade(list, files);
  expect(book.results.filter(({ student }) => student === '1002')).toHaveLength(1);
  expect(rows[list === CANVAS ? 2 : 1002]).toBeDefined();
});

test.each([
  ['another script', NAMES, ANN, ['1002-result-Week-3.json', '1002', '陈波']],
  ['no name', NAMES, ANN, ['r.json', '1002', '']],
  ['a mailed file for Canvas', CANVAS, ANN, ['r.json', '1002', 'Bobby']],
  ['an unreadable file name', CHINESE, ['╫≈╥╡/└ε░▓.json', '1001', '李安'], ['╫≈╥╡/│┬▓¿.json', '1002', 'Chen Bo']],
])('an id alone is held while a student with a similar id has no result: %s', (_what, list, ...files) => {
  const { book, rows, notes } = grade(list, files);
  expect([Object.values(rows), notes]).toEqual([[files[0][0]], ['near-id']]);
  expect(book.missing.map(({ reason }) => reason)).toEqual(['unassigned', 'unassigned']);
  const { id } = book.missing[1];
  expect(grade(list, files, { assigned: { [resultKey(book.results[1])]: id } }).rows[id]).toBe(files[1][0]);
});

test.each([
  ['1020', true],
  ['10022', true],
  ['102', true],
  ['2003', false],
])('whether the id %s is one slip from 1002: %s', (id, isNear) => {
  expect(grade(NAMES.replace('1003', id), [ANN, ['r.json', '1002', 'Sunny']]).notes).toEqual([isNear ? 'near-id' : 'by-id']);
});

test.each([
  ['everybody has a result', NAMES, [ANN, ['c.json', '1003', 'Bo Chen']]],
  ['the list has no names', IDS, [ANN]],
  ['the class types pinyin', CHINESE, [['a.json', '1001', 'Li An']]],
])('an id alone is enough if %s', (_why, list, others) => {
  expect(grade(list, [...others, ['r.json', '1002', 'Wang Fang']]).rows[1002]).toBe('r.json');
});

test('a choice for one student’s file does not pass to a classmate’s that arrives later', () => {
  const [cy, bo] = SHARED.map(([source, , name, score]) => [source, '9999', name, score]);
  const assigned = { [resultKey(grade(IDS, [ANN, cy]).book.results[1])]: '1002' };
  expect(grade(IDS, [ANN, cy, bo], { assigned }).rows).toEqual({ 1001: 'ann.json', 1002: 'cy.json' });
});

test('nicknames that outnumber the absent students are a habit, and need no decision', () => {
  const list = `${NAMES}\n1004,Di Roe\n1005,Ed Fox\n1006,Flo Gill`;
  const named = [ANN, ['e.json', '1005', 'Ed Fox'], ['f.json', '1006', 'Flo Gill']];
  const { rows } = grade(list, [...named, ['c.json', '1002', 'Sunny'], ['d.json', '1004', 'Ace']]);
  expect(Object.keys(rows)).toEqual(['1001', '1002', '1004', '1005', '1006']);
});
