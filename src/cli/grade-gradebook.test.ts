import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SAMPLE, sheetOf } from '#features/homework/core/homework.testkit.ts';
import { documentFragment, emptyResult, writeDocument } from '#features/homework/core/index.ts';
import { flotilla, folderWith } from './cli.testkit.ts';

const change = { type: 'change', text: 'A vote is forgotten.', outcome: 'unsafe', link: '?tab=own-raft' };
const ASSIGNMENT = { ...SAMPLE, items: [change, change, change] };
const sheet = await sheetOf(ASSIGNMENT);
const assignment = sheet.fingerprint;

function resultOf(student, score, name = '=1+1') {
  const answers = Object.fromEntries([1, 2, 3].map((item) => [`${item}.1`, item <= score ? 'unsafe' : 'harmless']));
  return { ...emptyResult(sheet, student, name), answers };
}

/** `results`: the typed id, the score and the typed name, by file name. `written` has one character for each byte. */
async function fill(list, results, ...options) {
  const files = Object.entries(results).map(([name, [student, score, typed = '']]) => [
    `in/${name}`,
    writeDocument(resultOf(student, score, typed)),
  ]);
  const bytes = typeof list === 'string' ? Buffer.from(list, 'latin1') : list;
  const folder = folderWith({ 'a.json': writeDocument(ASSIGNMENT), 'in/list.csv': bytes, ...Object.fromEntries(files) });
  const [out, ...paths] = ['out.csv', 'in/list.csv', 'a.json', 'in'].map((name) => join(folder, name));
  const outcome = await flotilla(['grade', '--csv', out, ...options, '--gradebook', ...paths]);
  return { ...outcome, written: existsSync(out) ? readFileSync(out, 'latin1') : undefined };
}

const confirming = (text) => ['--confirm', join(folderWith({ 'confirm.csv': text }), 'confirm.csv')];

const printedPairs = (out) => /^student,name,row,assignment\n.*?\n$/ms.exec(out)?.[0];

/** Confirms the owners of the typed ids. */
async function fillConfirmed(list, results, ...options) {
  const lines = Object.entries(results).map(([file, [student, , name = '']]) => `${student},${name},${student},${assignment},/${file}`);
  return fill(list, results, ...options, ...confirming(['student,name,row,assignment,file', ...lines].join('\n')));
}

const CANVAS = [
  '\xef\xbb\xbfStudent,ID,SIS User ID,SIS Login ID,Section,Quiz (77),Current Score',
  ',,,,,Manual Posting,',
  '    Points Possible,,,,,10.00,(read only)',
  '"Lovelace, Ada",101,007,ada,A,,50.00',
  '"Byron, Bob",102,008,bob,A,4.00,40.00',
  '"Doe, Cy",103,009,cy,A,EX,',
  '"Roe, Di",104,010,di,A,,',
];
const CANVAS_RESULTS = {
  'lovelaceada_101_5_r.json': ['007', 3],
  'byronbob_LATE_102_6_r.json': ['007', 1],
  'mailed.json': ['DI', 2, 'Di Roe'],
};

test('Canvas gets a new column with its points possible, by the user id in the file names', async () => {
  const { written, out } = await fill(`${CANVAS.join('\n')}\n`, CANVAS_RESULTS);
  expect(written).toBe(CANVAS.map((row, at) => `${row},${['Week 3', '', 3, 3, 1, '', 2][at]}\n`).join(''));
  expect(out).toContain('Byron, Bob (102): The typed id 007 belongs to Lovelace, Ada. The score goes to the submitter.');
  expect(out).toContain('Doe, Cy (103): no submission found');
  expect(out).toContain('3 results graded, 0 not counted.');
});

test('--column fills an existing Canvas column, scaled to its points, and leaves other cells', async () => {
  const { written } = await fill(CANVAS.join('\r\n'), CANVAS_RESULTS, '--column', 'Quiz', '--replace');
  expect(written).toBe(CANVAS.join('\r\n').replace('ada,A,', 'ada,A,10').replace('4.00', '3.33').replace('di,A,', 'di,A,6.67'));
});

test.each(['0', '0.00'])('an existing grade of %s is kept and listed', async (zero) => {
  const list = `id,Quiz\n007,${zero}\n`;
  const { written, out } = await fillConfirmed(list, { 'r.json': ['007', 2] }, '--column', 'Quiz');
  expect(written).toBe(list);
  expect(out).toContain(`The class list has “${zero}”, and the result gives 2.`);
});

const CHINESE = Buffer.from('ID,Name\n0101,李伟\n0102,王芳\n0103,陈波\n');
const PINYIN = { a: ['0101', 3, '李伟'], b: ['0102', 2, 'Chen, Bo'], c: ['9999', 1, '=1+1'] };
const scoresIn = ({ written }) =>
  written
    .split('\n')
    .slice(1, 4)
    .map((line) => line.split(',')[2]);

test('held pairs are printed as CSV and as JSON, and fill no cell', async () => {
  const outcome = await fill(CHINESE, PINYIN);
  expect([outcome.code, scoresIn(outcome)]).toEqual([0, ['3', '', '']]);
  expect(printedPairs(outcome.out)).toBe(`student,name,row,assignment\n'0102,"Chen, Bo",,${assignment}\n9999,'=1+1,,${assignment}\n`);
  expect(outcome.out).toContain('The id fits 王芳 (0102). The name resembles that of 陈波 (0103).');
  expect(outcome.out).toContain('2 cells get no score, and 2 results still need your confirmation.');
  expect(JSON.parse((await fill(CHINESE, PINYIN, '--json')).out).held).toEqual([
    { student: '0102', name: 'Chen, Bo', row: '', assignment },
    { student: '9999', name: '=1+1', row: '', assignment },
  ]);
});

test('--confirm fills the confirmed rows, and skips the pairs of other assignments', async () => {
  const pairs = `student,name,row,assignment\n'0102,"Chen, Bo",0103,${assignment}\n9999,'=1+1,\n0104,Zhao Min,0104\n`;
  expect(scoresIn(await fill(CHINESE, PINYIN, ...confirming(pairs)))).toEqual(['3', '', '2']);
});

test.each([
  ['0102,Chen Bo,0103\n', 'The first line must name the columns student,name,row.'],
  ['student,name,row\n9999,=1+1,0104\n', 'Line 2: the class list has no student “0104”.'],
  ['student,name,row\n9999,=1+1,0102\n9999,=1+1,0103\n', 'Line 3: an earlier line gives this id and name another row.'],
])('--confirm refuses %j', async (pairs, cause) => {
  expect(await fill(CHINESE, PINYIN, ...confirming(pairs))).toMatchObject({ code: 2, written: undefined, errors: `--confirm: ${cause}` });
});

const moodle = (grades, text = '') =>
  [
    'ID,"Vollst\xc3\xa4ndiger Name",E-Mail-Adresse,Status,Bewertung,Bestwertung,"Bewertung kann ge\xc3\xa4ndert werden","Zuletzt (Abgabe)",Texteingabe,"Zuletzt (Bewertung)"',
    `Teilnehmer/in11,Ada,ada@example.org,Abgegeben,${grades[0]},"100,00",Ja,"Montag, 5. Mai 2025, 10:12",,-`,
    `Teilnehmer/in12,Bob,bob@example.org,"Keine Abgabe",${grades[1]},"100,00",Ja,-,${text},-`,
    '',
  ].join('\n');

test('a translated Moodle worksheet is matched by participant, and scaled to its maximum', async () => {
  const { written, out } = await fill(moodle(['', '"5,00"']), { 'Ada_11_assignsubmission_file/r.json': ['s1', 2] });
  expect(written).toBe(moodle(['"66,67"', '"5,00"']));
  expect(out).not.toContain('To check');
});

test('a row of Moodle is not confirmed by its participant number, which the next assignment changes', async () => {
  const { out } = await fill(moodle(['', '']), { 'mail.json': ['s1', 3, 'Ada'] });
  expect(printedPairs(out)).toBe(`student,name,row,assignment\ns1,Ada,ada@example.org,${assignment}\n`);
});

test("a result in a worksheet's online text belongs to its row", async () => {
  const text = `"<p>${await documentFragment(resultOf('s2', 3))}</p>"`;
  expect((await fill(moodle(['', ''], text), {})).written).toBe(moodle(['', '100'], text));
});

test.each([
  ['UTF-8 without a mark', 'Name;Nr\r\nZo\xc3\xab;007\r\n"B;""b""";558\r\n', 'Name;Nr;Week 3\r\nZo\xc3\xab;007;2\r\n"B;""b""";558;\r\n'],
  ['a title and mixed line ends', 'Course\n\nName\tId\r\n"A\nB"\t7\rC\t58', 'Course\n\nName\tId\tWeek 3\r\n"A\nB"\t7\t2\rC\t58\t'],
  ['no headings', '006\n007\n', '006,\n007,2\n'],
  ['one column', 'id\n007\n', 'id,Week 3\n007,2\n'],
  ['short rows', 'Id,Name,Group\n007,Ada\n', 'Id,Name,Group,Week 3\n007,Ada,,2\n'],
])('a class list with %s keeps its bytes', async (_name, list, expected) => {
  expect((await fillConfirmed(list, { 'r.json': ['007', 2] })).written).toBe(expected);
});

test('a class list in UTF-16 stays in UTF-16', async () => {
  const { written } = await fillConfirmed(Buffer.from('\ufeff姓名\t学号\r\n张伟\t007\r\n', 'utf16le'), { 'r.json': ['007', 2] });
  expect(Buffer.from(written, 'latin1').toString('utf16le')).toBe('\ufeff姓名\t学号\tWeek 3\r\n张伟\t007\t2\r\n');
});

test('an ambiguous id column is asked for', async () => {
  const list = 'Seat,Id\n1,2\n2,1\n';
  expect(await fill(list, { r: ['1', 3] })).toMatchObject({
    code: 2,
    errors: expect.stringContaining('Seat, Id. Choose one. Use --id-column.'),
  });
  expect((await fillConfirmed(list, { r: ['1', 3] }, '--id-column', 'id')).written).toBe('Seat,Id,Week 3\n1,2,\n2,1,3\n');
});

test.each([
  ['Name,Id\nAda,1\n', [], 'No column of student ids'],
  ['Name,Id\n"Ada,007\n', [], 'Row 2 has a quotation mark'],
  ['Name,Id,Week 3\nAda,007,1\n', [], 'already has the column “Week 3”'],
  ['Name,Id\nAda,007\n', ['--column', 'Id'], 'identifies students'],
  ['Name,Id\nAda,007\n', ['--column', 'Name'], 'identifies students'],
  ['Naam,Id\nAda,007\n', ['--column', 'Naam'], 'identifies students'],
  ['Id,Name,Email\n007,Ada,\n', ['--column', 'Email'], 'identifies students'],
  ['Id,Name,Courriel\n007,Ada,ada@example.org\n', ['--column', 'Courriel'], 'identifies students'],
  ['Name,Id\nAda,007\n', ['--column', 'Quiz'], 'no column “Quiz”'],
  ['Name,Id\nAda,007\n', ['--drop', '4.1'], 'the questions are 1.1, 2.1, 3.1'],
  ['Name,Id\nAda,007\n', ['--prefer', 'r'], 'no conflicting result'],
  [CANVAS.join('\n'), ['--column', 'Current Score'], 'read-only'],
  [moodle(['', '']).replaceAll('100,00', 'gut\nschlecht'), [], 'graded with a scale'],
  [moodle(['', '']).replace('ada@example.org', '007').replace('"100,00"', 'n/a'), [], 'Export it again'],
  [moodle(['', '']).replace('"100,00"', '1E+02'), [], 'Export it again'],
  ['Name,Id\n', [], 'has only one row'],
  [CANVAS.join('\n').replace('Student,ID', 'ID,Student'), [], 'Export it again'],
  [moodle(['', '']), [], 'no result belongs to a student'],
])('nothing is written, and the cause is named (%#)', async (list, options, cause) => {
  expect(await fill(list, { r: ['007', 3] }, ...options)).toMatchObject({ written: undefined, errors: expect.stringContaining(cause) });
});

test('--prefer and --drop change the score', async () => {
  const scoreWith = async (...options) =>
    (await fillConfirmed('Id\n007\n', { first: ['007', 1], second: ['007', 3] }, ...options)).written.at(-2);
  expect([await scoreWith(), await scoreWith('--prefer', 'first'), await scoreWith('--drop', '1.1')]).toEqual(['3', '1', '2']);
});

test('--csv does not replace the gradebook', async () => {
  const folder = folderWith({ 'a.json': writeDocument(ASSIGNMENT), 'list.csv': 'Id\n007\n', r: writeDocument(resultOf('007', 1)) });
  const [list, ...paths] = ['list.csv', 'a.json', 'r'].map((name) => join(folder, name));
  expect((await flotilla(['grade', '--gradebook', list, '--csv', list, ...paths])).errors).toContain('is one of the inputs');
});

test('a different grade is kept and listed with both values, and an equal one is not', async () => {
  const results = { 'doecy_LATE_103_5_r.json': ['009', 3], 'bob.json': ['bob', 1, 'Bob Byron'], 'ada.json': ['ada', 3, 'Ada Lovelace'] };
  const list = CANVAS.join('\n').replace('ada,A,', 'ada,A,10.00');
  const { written, out } = await fill(list, results, '--column', 'Quiz');
  expect(written).toBe(list);
  expect(out).toContain('Doe, Cy (009): The class list has “EX”, and the result gives 10.');
  expect(out).toContain('Byron, Bob (bob): The class list has “4.00”, and the result gives 3.33.');
  expect(out).toContain('2 different grades kept');
  expect(out).toContain('Doe, Cy (009): The course system marks this submission as late.');
});

const blackboard = (cell) =>
  `"Last Name"\t"First Name"\t"Username"\t"Student ID"\t"Total [Total Pts: up to 90 Score] |1"\t"Lab [Total Pts: 60 Score] |2"\r\n"Doe"\t"Cy"\t"cy"\t"9"\t""\t${cell}\r\n`;
const BRIGHTSPACE = 'OrgDefinedId,Username,Lab Points Grade <Numeric MaxPoints:15 Weight:5>,End-of-Line Indicator\n#9,#cy,,#\n#10,#di,,#\n';

test.each([
  [blackboard('"Needs Grading"'), ['--column', 'Lab'], blackboard('40')],
  [blackboard('""').replace('60 Score', '60 Percentage'), ['--column', '6'], blackboard('66.67').replace('60 Score', '60 Percentage')],
  [BRIGHTSPACE, ['--column', 'Lab'], BRIGHTSPACE.replace('cy,', 'cy,10')],
  [
    BRIGHTSPACE,
    ['--out-of', '6'],
    BRIGHTSPACE.replace('End', 'Week 3 Points Grade <Numeric MaxPoints:6>,End').replace('cy,,', 'cy,,4,').replace('di,', 'di,,'),
  ],
  ['id,Lab (out of 30)\ncy,\n', ['--column', '2'], 'id,Lab (out of 30)\ncy,20\n'],
  ['id,Lab <Max Points:30>\ncy,\n', ['--column', '2'], 'id,Lab <Max Points:30>\ncy,20\n'],
  ['id,Lab 3/20\ncy,\n', ['--column', '2'], 'id,Lab 3/20\ncy,2\n'],
  ['id,Lab (30 pts)\ncy,\n', ['--column', '2', '--out-of', '1.5'], 'id,Lab (30 pts)\ncy,1\n'],
  ['sep=;\r\nid;name\r\ncy;Cy\r\n', [], 'sep=;\r\nid;name;Week 3\r\ncy;Cy;2\r\n'],
])('%j with %j gets the right scale and layout', async (list, options, expected) => {
  expect((await fillConfirmed(list, { 'r.json': ['cy', 2] }, ...options)).written).toBe(expected);
});

test.each([
  [blackboard('""'), '5'],
  [BRIGHTSPACE, '4'],
  [CANVAS.join('\n').replace('read only', 'nur lesen'), 'Current Score'],
])('a calculated column of %j is refused in one line', async (list, column) => {
  const { written, errors } = await fill(list, { 'r.json': ['cy', 2] }, '--column', column);
  expect([written, errors.split('\n')]).toEqual([undefined, [expect.stringContaining('is read-only')]]);
});

test('empty rows do not count towards the limit on rows', async () => {
  const results = { 'r.json': ['cy', 2, 'Cy'] };
  expect((await fill(`id,name\n${',\n'.repeat(60_000)}cy,Cy`, results)).written.slice(-10)).toBe('\n,\ncy,Cy,2');
  expect((await fill(`id,name\n${'a,b\n'.repeat(60_000)}cy,Cy`, results)).errors).toContain('limit of 50,000 rows');
});

test.each([
  [['--column', 'Quiz', '--out-of', '20'], true],
  [['--column', 'Quiz', '--out-of', '10'], false],
  [['--column', 'Quiz'], false],
  [['--out-of', '20'], false],
])('%j warns that the column has a different maximum: %s', async (options, warns) => {
  const { out } = await fill(CANVAS.join('\n'), CANVAS_RESULTS, ...options);
  expect(out.includes('The column still states a different maximum.')).toBe(warns);
});

test.each([
  ['a new column', 'Id;HW0\n101;7,5\n', [], 'Id;HW0;Week 3\n101;7,5;2,5\n'],
  ['an existing column without a maximum', 'Id;HW0;HW1\n101;7,5;\n', ['--column', 'HW1'], 'Id;HW0;HW1\n101;7,5;2,5\n'],
  ['a column with a whole maximum', 'Id\tHW0\tHW1 (5 pts)\n101\t7,5\t\n', ['--column', '3'], 'Id\tHW0\tHW1 (5 pts)\n101\t7,5\t2,5\n'],
  ['semicolons and decimal points', 'Id;HW0\n101;7.5\n', [], 'Id;HW0;Week 3\n101;7.5;2.5\n'],
  ['semicolons, a date and no decimals', 'Id;Born\n101;12.03.2004\n', [], 'Id;Born;Week 3\n101;12.03.2004;2,5\n'],
  ['commas and quoted decimal commas', 'Id,HW0\n101,"7,5"\n', [], 'Id,HW0,Week 3\n101,"7,5","2,5"\n'],
  ['a separator of thousands', 'Id,Fee\n101,"1,200"\n', [], 'Id,Fee,Week 3\n101,"1,200",2.5\n'],
  [
    'the points possible in Canvas',
    'Student;ID;SIS User ID;Section;Quiz\nPoints Possible;;;;10,00\nAda;7;101;A;\n',
    [],
    'Student;ID;SIS User ID;Section;Quiz;Week 3\nPoints Possible;;;;10,00;7,5\nAda;7;101;A;;2,5\n',
  ],
])("scores follow the list's decimal mark: %s", async (_, list, options, filled) => {
  expect((await fillConfirmed(list, { 'r.json': ['101', 1] }, '--out-of', '7.5', ...options)).written).toBe(filled);
});

test.each([
  ['Windows-1252', 'Id,Name\n101,Concei\xe7\xe3o\n'],
  ['GBK', 'Id,Name\n101,\xc2\xbd\xce\xb0\n102,\xd5\xc5\xce\xb0\n'],
])('a class list in %s is refused with the way to save it', async (_, list) => {
  expect(await fill(list, { 'r.json': ['101', 1] })).toMatchObject({
    code: 2,
    errors: expect.stringContaining('It is not UTF-8 text. In Excel, save it as “CSV UTF-8”.'),
    written: undefined,
  });
});

test.each(['Total,,7', ',Average,7'])('the row "%s" is not a student', async (row) => {
  const { written, out } = await fill(`Id,Name,HW0\n101,Ada,3\n102,Sum,4\n${row}\n`, { 'r.json': ['101', 1, 'Ada'] });
  expect(out).toContain('1 of 2 students');
  expect(written).toBe(`Id,Name,HW0,Week 3\n101,Ada,3,1\n102,Sum,4,\n${row},\n`);
});

test('--same regrades a question whose key and text were corrected', async () => {
  const items = ASSIGNMENT.items.with(0, { ...change, text: 'One vote is forgotten.', outcome: 'harmless' });
  const documents = { 'a.json': { ...ASSIGNMENT, items }, 'old.json': ASSIGNMENT, 'r.json': resultOf('1', 0) };
  const folder = folderWith(Object.fromEntries(Object.entries(documents).map(([name, each]) => [name, writeDocument(each)])));
  const grade = (...options) => flotilla(['grade', ...options, ...Object.keys(documents).map((name) => join(folder, name))]);
  expect((await grade()).out).toMatch(/ 0\/3 .*Is it the same question\? If so, use --same 1\.1\./s);
  expect((await grade('--same', '1.1')).out).toContain(' 1/3 ');
  expect((await grade('--same', '2.1')).errors).toContain('no result answers an earlier wording');
});
