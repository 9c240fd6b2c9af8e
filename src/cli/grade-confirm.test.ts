import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { HABITS, MAXIMUM, weeksOf } from '#features/homework/core/generated-class.testkit.ts';
import { SAMPLE, sheetOf } from '#features/homework/core/homework.testkit.ts';
import { emptyResult, writeDocument } from '#features/homework/core/index.ts';
import { LIST_KINDS } from '#features/homework/core/lists.testkit.ts';
import { Random } from '#raft';
import { flotilla, folderWith } from './cli.testkit.ts';
import { heldCsv } from './grade-confirm.ts';

/** Returns a function that grades these results with the given text of the file for `--confirm`. */
function commandFor({ assignment, list, files }) {
  const results = files.map(({ source, document }) => [`in/${source}`, writeDocument(document)]);
  const folder = folderWith({ 'a.json': writeDocument(assignment), 'list.csv': list, ...Object.fromEntries(results) });
  const [out, ...paths] = ['out.csv', 'list.csv', 'a.json', 'in'].map((name) => join(folder, name));
  return async (lines, ...options) => {
    const confirm = lines === '' ? [] : ['--confirm', join(folderWith({ 'c.csv': lines }), 'c.csv')];
    const outcome = await flotilla(['grade', '--csv', out, ...options, ...confirm, '--gradebook', ...paths]);
    const scores = readFileSync(out, 'utf8')
      .split('\n')
      .slice(1)
      .map((line) => line.split(',').at(-1));
    return { ...outcome, scores };
  };
}

const change = { type: 'change', text: 'A vote is forgotten.', outcome: 'unsafe', link: '?tab=own-raft' };
const sheet = await sheetOf({ ...SAMPLE, items: [change, change, change] });

/** Each result is a typed id, a typed name and a score. */
function gradeWith(list, ...results) {
  const files = results.map(([student, name, score], at) => {
    const answers = Object.fromEntries([1, 2, 3].map((item) => [`${item}.1`, item <= score ? 'unsafe' : 'harmless']));
    return { source: `${at}.json`, document: { ...emptyResult(sheet, student, name), answers } };
  });
  return commandFor({ assignment: sheet.assignment, list, files });
}

const ALEXES = 'ID,Name\n1001,Alex Kim\n1002,Alex Roy\n1003,Cy Diaz';

test.each([
  ['a file of three columns', 'student,name,row\n1002,Alex,1001'],
  ['a line of another assignment', 'student,name,row,assignment\n1002,Alex,1001,0123456789abcdef'],
  ['a line with the title', `student,name,row,assignment\n1002,Alex,1001,${sheet.assignment.title}`],
])('%s does not give Roy’s score to Kim, who once typed his id, and the report says how to confirm it', async (_what, lines) => {
  const { scores, out } = await gradeWith(ALEXES, ['1001', 'Alex Kim', 1], ['1002', 'Alex', 3])(lines);
  expect(scores).toEqual(['1', '', '']);
  expect(out).toContain('The id fits Alex Roy (1002). Earlier, you gave this id and name to Alex Kim (1001).');
  expect(out).toMatch(new RegExp(`Line 2, Alex \\(1002\\): It is not for this assignment.*${sheet.fingerprint}`));
  expect(out).toContain(`student,name,row,assignment\n1002,Alex,,${sheet.fingerprint}\n`);
});

test('a line with the fingerprint confirms a classmate’s id, also below the lines of an earlier release', async () => {
  const lines = `student,name,row\n1002,Alex,1002\nstudent,name,row,assignment\n1002,Alex,1001,${sheet.fingerprint}`;
  const { scores, out } = await gradeWith(ALEXES, ['1002', 'Alex', 3])(lines);
  expect(scores).toEqual(['3', '', '']);
  expect(out).not.toContain('not used');
});

test('two students who typed one id and name are told apart by their files', async () => {
  const grade = gradeWith(ALEXES, ['1002', 'Alex', 3], ['1002', 'Alex', 1]);
  const ambiguous = await grade(`student,name,row,assignment\n1002,Alex,1002,${sheet.fingerprint}`, '--json');
  const { held, unusedLines } = JSON.parse(ambiguous.out);
  expect([ambiguous.scores, unusedLines]).toEqual([['', '', ''], [{ line: 2, reason: expect.stringContaining('“file”') }]]);
  const lines = heldCsv(held.map((pair) => ({ ...pair, row: pair.file.endsWith('0.json') ? '1001' : '1002' })));
  expect((await grade(lines.join('\n'))).scores).toEqual(['3', '1', '']);
});

test('a line survives a spreadsheet that drops leading zeros, and one that it has spoiled is reported', async () => {
  const list = 'ID,Name\n00123,Robert King\n202612345678901234,Katherine Wu';
  const grade = gradeWith(list, ['00123', 'Bob King', 2], ['202612345678901234', 'Kate Wu', 3]);
  const { scores, out } = await grade('student,name,row\n123,Bob King,123\n2.02612E+17,Kate Wu,2.02612E+17');
  expect(scores).toEqual(['2', '']);
  expect(out).toContain('Line 3, Kate Wu (2.02612E+17): No result has this id and name.');
});

test('a line for a result that is certain is reported', async () => {
  const { scores, out } = await gradeWith(ALEXES, ['1003', 'Cy Diaz', 2])(
    `student,name,row,assignment\n1003,Cy Diaz,1001,${sheet.fingerprint}`,
  );
  expect(scores).toEqual(['', '', '2']);
  expect(out).toContain('Line 2, Cy Diaz (1003): The student of this result is certain.');
});

const CLASSES = LIST_KINDS.flatMap((kind) =>
  Object.keys(HABITS)
    .slice(kind === 'plain' ? 0 : -1)
    .map((habit) => [habit, kind]),
);

test.each(CLASSES)('one growing file puts no score of three assignments in a wrong row: %s, %s', async (habit, kind) => {
  let lines = '';
  for (const week of weeksOf(new Random(2, 1), habit, kind)) {
    const grade = commandFor(week);
    const summaryWith = async () => JSON.parse((await grade(lines, '--json', '--out-of', `${MAXIMUM}`)).out);
    const { held, notes } = await summaryWith();
    const sources = notes.filter(({ kind }) => kind === 'held').map(({ source }) => source);
    const authorOf = (at) => week.people[week.files.find(({ source }) => sources[at].endsWith(`/${source}`)).author];
    if (held.length > 0) lines += `${heldCsv(held.map((pair, at) => ({ ...pair, row: pair.row || authorOf(at).id }))).join('\n')}\n`;
    const scores = new Map((await summaryWith()).gradebook.filled.map(({ id, score }) => [id, score]));
    const idField = { canvas: 'user', moodle: 'user', blackboard: 'login' }[kind] ?? 'id';
    expect(week.people.map((person) => scores.get(`${person[idField]}`))).toEqual(week.scores);
  }
});
