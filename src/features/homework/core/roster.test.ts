import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { grade } from './class.testkit.ts';
import { readClassList } from './class-list.ts';
import { fullName, LIST_KINDS, listOf, PATHS } from './lists.testkit.ts';

const PEOPLE = [
  ['Ann', 'Lee', 'lee'],
  ['Ann Lee', 'Smith', 'a_lee'],
  ['Zoë', "O'Neil-Roe", 'z.oneil'],
  ['Amy', 'van der Berg', 'amy_3_4'],
  ['伟', '王', 'wangwei'],
].map(([first, last, login], at) => ({ first, last, login, id: `${1001 + at}`, user: at + 1 }));
const [ANN, SMITH, ZOE, AMY] = PEOPLE;
const PLAIN = listOf('plain', PEOPLE);
const NAMESAKES = 'ID,Name\n1001,Ann Lee\n1002,Ann Lee\n1003,Bo Chen';
const BO = ['bo.json', '1003', 'Bo Chen'];

test.each([
  ['ID\n1001\n1002\n1003\n1004', '1002'],
  ['ID,Name\n1001,李伟\n1002,王芳\n1003,陈波\n1004,赵敏', 'rival'],
])('an id beside a name in pinyin fills no cell of %j, because it may be a classmate’s', (list, proposal) => {
  const files = [
    ['li.json', '1001', 'Li Wei'],
    ['chen.json', '1002', 'Chen Bo'],
    ['zhao.json', '1004', 'Zhao Min'],
  ];
  const { rows, held, confirm } = grade(list, files);
  expect([rows, held]).toEqual([{}, { 'li.json': '1001', 'chen.json': proposal, 'zhao.json': '1004' }]);
  expect(grade(list, files, { confirmed: [confirm('chen.json', '1003')] }).rows).toEqual({ 1003: 'chen.json' });
});

test.each([
  ['1001', 'Ann Lee', '1001'],
  ['1001', 'LEE, ann', '1001'],
  ['1003', 'Zoe O’Neil Roe', '1003'],
  ['1005', '王伟', '1005'],
])('the id %s and the name %s are certain', (id, name, row) => {
  expect(grade(PLAIN, [['r.json', id, name]])).toMatchObject({ rows: { [row]: 'r.json' }, notes: [] });
});

test.each([
  ['a nickname', '1001', 'Sunny', 'rival'],
  ['no name', '1001', '', 'rival'],
  ['a middle initial', '1001', 'Ann T. Lee', 'rival'],
  ['a shared family name', '1001', 'Bo Lee', 'rival'],
  ['a family name that nobody else has', '1003', 'Zoey Roe', '1003'],
  ['an id that is nobody’s', '9999', 'Ann Lee', '1001'],
  ['a classmate’s id', '1003', 'Ann Lee', 'disagrees'],
  ['an unknown id and name', '9999', 'Sunny', 'unknown'],
  ['a row that has a result', '1004', 'Sunny', 'contested'],
])('a result with %s is held', (_what, id, name, proposal) => {
  const { rows, held } = grade(PLAIN, [
    ['r.json', id, name],
    ['amy.json', '1004', fullName(AMY)],
  ]);
  expect([rows, held]).toEqual([{ 1004: 'amy.json' }, { 'r.json': proposal }]);
});

test('namesakes are held, and nothing is preselected if both typed one id', () => {
  const anns = (id, name) => [['a.json', '1001', 'Ann Lee'], ['b.json', id, name], BO];
  expect(grade(NAMESAKES, anns('1002', 'Ann Lee')).held).toEqual({ 'a.json': '1001', 'b.json': '1002' });
  expect(grade(NAMESAKES, anns('1001', 'Lee Ann')).held).toEqual({ 'a.json': 'contested', 'b.json': 'contested' });
});

test.each(['canvas', 'moodle', 'blackboard'])('the id of %s decides, unless the typed name is a classmate’s', (kind) => {
  const upload = (name) => grade(listOf(kind, PEOPLE), [[PATHS[kind](AMY, 'r.json'), ZOE.id, name]]);
  const { book, list } = upload('Sunny');
  expect([[...book.listed.keys()], book.notes]).toMatchObject([[list.students[3]], [{ kind: 'other-id' }]]);
  expect(book.idOf(book.results[0])).toBe(list.students[3].id);
  expect(upload(fullName(ZOE)).book).toMatchObject({ listed: { size: 0 }, held: [{ doubt: 'disagrees' }] });
});

test('a result is held if Brightspace names another student', () => {
  const files = [[PATHS.brightspace(AMY, 'r.json'), ZOE.id, fullName(ZOE)]];
  expect(Object.values(grade(listOf('brightspace', PEOPLE), files).held)).toEqual(['disagrees']);
});

test.each(['canvas', 'moodle'])('a number of %s beside another name never reaches its row', (kind) => {
  for (const named of [SMITH, { first: 'Group', last: 'B' }, { first: 'Team', last: 'Lee' }])
    expect(grade(listOf(kind, PEOPLE), [[PATHS[kind]({ ...named, user: ANN.user }, 'r.json'), '9999']]).rows).toEqual({});
});

test('a Blackboard username may contain underscores and another username', () => {
  const files = [ANN, SMITH].map((person) => [PATHS.blackboard(person, 'r.json'), '9999']);
  expect(grade(listOf('blackboard', PEOPLE), files).rows).toEqual({ lee: files[0][0], a_lee: files[1][0] });
});

test.each([undefined, ...LIST_KINDS])('names that only resemble those of Canvas merge nobody (list: %s)', (kind) => {
  const files = PEOPLE.map((person) => [`submissions/HW_3_${person.id}_result.json`, person.id, fullName(person)]);
  const { book } = grade(kind && listOf(kind, PEOPLE), files);
  expect([book.results.length, book.listed.size, book.notes]).toEqual([5, kind ? 5 : 0, []]);
});

const worksheet = (headings, ...rows) =>
  [
    `Identifier,${headings},Grade,Maximum Grade,Grade can be changed,Last modified`,
    ...rows.map((row, at) => `Participant ${at + 1},${row},,10.00,Yes,-`),
  ].join('\n');
const WORKSHEETS = {
  named: worksheet('Full name,Status,Group', 'Ann Lee,Submitted,Group A', 'Bo Chen,Submitted,Group A', 'Cy Doe,Submitted,Group B'),
  hidden: worksheet('Status', 'Submitted', 'Submitted', 'No submission'),
  hiddenGroups: worksheet('Status,Group', 'Submitted,Group A', 'Submitted,Group A', 'No submission,Group B'),
  translated: worksheet('Tila,Ryhmä', 'Lähetetty,Group A', 'Lähetetty,Group A', 'Lähetetty - 2 h,Group B'),
};

test.each(Object.keys(WORKSHEETS))('without a name to compare, Moodle’s number decides (%s)', (kind) => {
  const files = [
    ['Participant_1_assignsubmission_file/r.json', 'a', 'Ann Lee'],
    ['Bo Chen_2_assignsubmission_file/r.json', 'b'],
  ];
  expect(grade(WORKSHEETS[kind], files)).toMatchObject({ rows: { 1: files[0][0], 2: files[1][0] }, notes: [] });
});

test.each(['named', 'hiddenGroups', 'translated'])('a group’s number is no participant’s (%s)', (kind) => {
  const { rows, notes } = grade(WORKSHEETS[kind], [['Group B_2_assignsubmission_file/r.json', 'c', 'Cy Doe']]);
  expect([rows, notes]).toEqual([{}, ['held']]);
});

test.each([
  'Name\nAnn Lee\nBo Chen\nAnn Doe',
  'Ann Lee\nBo Chen\nAnn Doe',
  'Ann,Lee\nBo,Chen\nAnn,Doe',
  '1,Ann Lee,A\n2,Bo Chen,A\n3,Ann Doe,B',
  'Course\nFirst name,Last name,ID number\nAnn,Lee,\nBo,Chen,\nAnn,Doe,',
  'Ann Lee,Red\nBo Chen,Red\nAnn Doe,Blue',
  'Student,Quiz\nAnn Lee,\nBo Chen,\nAnn Doe,',
])('the typed names alone fill the list %j', (text) => {
  const folder = 'Bo Chen_7_assignsubmission_file/r.json';
  const { book, rows, held } = grade(text, [
    ['r.json', '1001', 'lee, ann'],
    [folder, '1002'],
  ]);
  expect([rows, held]).toEqual([{ 'Ann Lee': 'r.json' }, { [folder]: 'Bo Chen' }]);
  expect(book.missing.map(({ id, reason }) => `${id}: ${reason}`)).toEqual(['Bo Chen: unassigned', 'Ann Doe: nothing']);
});

test('in a list of names, namesakes and nicknames wait for the teacher', () => {
  const text = 'Name\nAnn Lee\nAnn Lee\nRobert Chen\nCy Doe';
  const files = [
    ['a.json', '1001', 'Ann Lee'],
    ['b.json', '1002', 'Bob Chen'],
    ['c.json', '1003', 'Cy Doe'],
    ['d.json', '1004', 'Cy Doe'],
  ];
  const { held, confirm } = grade(text, files);
  expect(Object.values(held)).toEqual(['disagrees', 'unknown', 'contested', 'contested']);
  const confirmed = [confirm('a.json', 'Ann Lee #2'), confirm('b.json', 'Robert Chen')];
  expect(grade(text, files, { confirmed }).rows).toEqual({ 'Ann Lee #2': 'a.json', 'Robert Chen': 'b.json' });
});

test('a student without an id in the list is compared too', () => {
  expect(grade('Id,Name\n1001,Ann Lee\n,Bo Chen', [['r.json', '1001', 'Bo Chen']]).held).toEqual({ 'r.json': 'disagrees' });
});

test.each([
  ['Login,Section,Marks\nal1,Tuesday,\nbc2,Friday,', 0],
  ['Login,Tutor\nal1,Ann Lee\nbc2,Max Roe', 0],
  ['Login,Naam\nal1,Ann Lee\nbc2,Bo Chen', 1],
])('only a column of names confirms an id: %j', (text, filled) => {
  const { book } = grade(text, [['a.json', 'al1', 'Ann Lee']]);
  expect([book.listed.size, book.nameOf(book.results[0])]).toEqual([filled, 'Ann Lee']);
});

test.each([
  ['```csv', '```', '\n'],
  ['```', '```', '\r\n'],
  ['~~~', '~~~', '\n'],
])('the fence %s around a class list is no student', (opening, closing, lineEnd) => {
  const text = [opening, 'Id,Name', '1001,Ann Lee', '1002,Bo Chen', closing, ''].join(lineEnd);
  expect(readClassList(strToU8(text), ['1001']).students.map(({ name }) => name)).toEqual(['Ann Lee', 'Bo Chen']);
});
