import { expect, test } from 'vitest';
import { grade } from './class.testkit.ts';
import { listOf, PATHS } from './lists.testkit.ts';

const PEOPLE = [
  ['Ann', 'Lee'],
  ['Cy', 'Diaz'],
  ['Bo', 'Chen'],
].map(([first, last], at) => ({ first, last, login: first.toLowerCase(), id: `${1001 + at}`, user: at + 1 }));
const LIST = listOf('plain', PEOPLE);
const ANN = ['ann.json', '1001', 'Ann Lee'];
const SUNNY = ['sunny.json', '1002', 'Sunny'];

const confirmSunny = (id, list = LIST) => grade(list, [ANN, SUNNY]).confirm('sunny.json', id);

test('results merge once they have the same row', () => {
  const files = [
    ['cy.json', '1002', 'Cy Diaz', 1],
    [...SUNNY, 2],
  ];
  expect(grade(LIST, files).book.results).toHaveLength(2);
  expect(grade(LIST, files, { confirmed: [confirmSunny('1002')] }).book.results).toMatchObject([{ score: 2 }]);
});

test('a result is listed under the id of its confirmed row, not under the classmate’s id that was typed', () => {
  const idOf = (confirmed) => {
    const { book } = grade(LIST, [ANN, SUNNY], { confirmed });
    return book.idOf(book.results[1]);
  };
  expect([[], [confirmSunny('1002')], [confirmSunny('1003')]].map(idOf)).toEqual(['1002', '1002', '1003']);
});

test('a score that goes to nobody is neither held nor filled in', () => {
  expect(grade(LIST, [SUNNY], { confirmed: [confirmSunny(null)] })).toMatchObject({
    book: { held: [], listed: { size: 0 } },
    notes: ['not-listed'],
  });
});

test('a confirmation does not pass to another name or another submitter', () => {
  const files = PEOPLE.slice(1).map((person) => [PATHS.brightspace(person, 'r.json'), '1002', 'Sunny']);
  const confirmed = [grade(LIST, files).confirm(files[0][0], '1002')];
  expect(grade(LIST, [...files, [PATHS.brightspace(PEOPLE[1], 'b.json'), '1002', 'Ace']], { confirmed }).book.held).toHaveLength(2);
});

test('a confirmed pair applies to a later assignment, where the teacher can still change it', () => {
  const remembered = [confirmSunny('1002')];
  const files = [['week-4.json', '1002', 'sunny']];
  const { rows, confirm } = grade(LIST, files, { remembered });
  expect(rows).toEqual({ 1002: 'week-4.json' });
  expect(grade(LIST, files, { remembered, confirmed: [confirm('week-4.json', '1003')] }).rows).toEqual({ 1003: 'week-4.json' });
});

test('a remembered student is found again when Moodle numbers the participants anew, and in another kind of list', () => {
  const remembered = [confirmSunny('2', listOf('moodle', PEOPLE))];
  const renumbered = PEOPLE.map((person, at) => ({ ...person, user: [2, 3, 1][at] }));
  expect(grade(listOf('moodle', renumbered), [SUNNY], { remembered }).rows).toEqual({ 3: 'sunny.json' });
  expect(grade(LIST, [SUNNY], { remembered }).rows).toEqual({ 1002: 'sunny.json' });
});

const HIDDEN = `Identifier,Status,Grade,Maximum Grade,Grade can be changed,Last modified
Participant 1,Submitted,,10.00,Yes,-
Participant 2,Submitted,,10.00,Yes,-`;
const NAMESAKES = 'Name\nAnn Lee\nCy Diaz\nCy Diaz';

test.each([
  ['another student has the id now', LIST.replace('Cy Diaz', 'Di Roe'), SUNNY, () => [confirmSunny('1002')]],
  ['two gradings disagree', LIST, SUNNY, () => [confirmSunny('1002'), confirmSunny('1003')]],
  ['the id is a classmate’s', LIST, SUNNY, () => [confirmSunny('1003')]],
  ['the row has another result', LIST, ['r.json', '9999', 'Sunny'], () => [{ ...confirmSunny('1001'), student: '9999' }]],
  ['an absent classmate has that name', LIST.replace('Bo Chen', 'Sunny Chen'), SUNNY, () => [confirmSunny('1002')]],
  ['an absent classmate has that nickname', LIST, SUNNY, () => [confirmSunny('1002'), { ...confirmSunny('1003'), student: '1003' }]],
  ['the score went to nobody', LIST, SUNNY, () => [confirmSunny(null)]],
  ['the pair has no name', LIST, ['r.json', '1002', ''], () => [{ ...confirmSunny('1002'), name: '' }]],
  ['the course system names a classmate', LIST, [PATHS.brightspace(PEOPLE[2], 'r.json'), '1002', 'Sunny'], () => [confirmSunny('1002')]],
  [
    'it is also a namesake’s own pair',
    LIST.replace('Bo Chen', 'Cy Diaz'),
    SUNNY,
    () => [confirmSunny('1003', LIST.replace('Bo Chen', 'Cy Diaz'))],
  ],
  ['the participants are anonymous', HIDDEN, SUNNY, () => [confirmSunny('2', HIDDEN)]],
  ['the row is one of two namesakes without ids', NAMESAKES, SUNNY, () => [confirmSunny('Cy Diaz #2', NAMESAKES)]],
])('a pair is asked for again if %s', (_why, list, file, remembered) => {
  expect(Object.keys(grade(list, [ANN, file], { remembered: remembered() }).held)).toContain(file[0]);
});

test.each([
  ['a typed id and name', [SUNNY], { 'typed 1002 "Sunny"': '1003' }, { 1003: 'sunny.json' }],
  ['a typed id alone', [SUNNY], { 'typed 1002': '1003' }, { 1003: 'sunny.json' }],
  ['a rival', [['r.json', '1002', 'Bo T. Chen']], { 'typed 1002 1003 "Bo T. Chen"': '1003' }, { 1003: 'r.json' }],
  [
    'a submitter',
    [[PATHS.moodle(PEOPLE[1], 'r'), '9999', 'Sunny']],
    { 'moodle 2 "Sunny"': '1002' },
    { 1002: PATHS.moodle(PEOPLE[1], 'r') },
  ],
  ['nobody, for a result that is now certain', [['1003/r.json', '1002', 'Cy Diaz']], { 'typed 1002 1003 "Cy Diaz"': '' }, {}],
  [
    'a rival in the path of one of two files',
    [
      ['Bo Chen/r.json', '1002', 'Cy Diaz'],
      ['cy.json', '1002', 'Cy Diaz'],
    ],
    { 'typed 1002 1003 "Cy Diaz"': '1003' },
    { 1002: 'cy.json', 1003: 'Bo Chen/r.json' },
  ],
  ['a row that another result has', [SUNNY], { 'typed 1002 "Sunny"': '1001' }, {}],
])('a choice of an earlier release keeps its meaning: %s', (_what, files, assigned, rows) => {
  expect(grade(LIST, [ANN, ...files], { assigned }).rows).toEqual({ 1001: 'ann.json', ...rows });
});

test('a later file with a confirmed pair counts unasked only if no classmate could be its author', () => {
  const heldAfter = (id) => grade(LIST, [SUNNY, ['late.json', '1002', 'Sunny']], { confirmed: [confirmSunny(id)] }).held;
  expect([heldAfter('1002'), heldAfter('1003')]).toEqual([{}, { 'late.json': 'disagrees' }]);
});

test('a choice of an earlier release for a mailed file is found under Canvas’s id', () => {
  expect(grade(listOf('canvas', PEOPLE), [SUNNY], { assigned: { 'canvas 2 "Sunny"': '3' } }).rows).toEqual({ 3: 'sunny.json' });
});
