import fc from 'fast-check';
import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { readClassList } from './class-list.ts';
import { Gradebook } from './gradebook.ts';
import { SAMPLE, sheetOf } from './homework.testkit.ts';
import { resultKey } from './roster.ts';

const sheet = await sheetOf({
  ...SAMPLE,
  items: [{ type: 'change', text: 'A vote is forgotten.', outcome: 'unsafe', link: '?tab=own-raft' }],
});

const PEOPLE = [
  ['Ann', 'Lee', 'lee'],
  ['Ann Lee', 'Smith', 'a_lee'],
  ['Zoë', "O'Neil-Roe", 'z.oneil'],
  ['Amy', 'van der Berg', 'amy_3_4'],
  ['May', 'van der Berg', 'mvdb2'],
  ['伟', '王', 'wangwei'],
].map(([first, last, login], at) => ({ first, last, login, id: `${1001 + at}`, user: at + 1 }));

const LISTS = {
  canvas: ['Student,ID,SIS User ID,SIS Login ID,Section', (s) => `"${s.last}, ${s.first}",${s.user},${s.id},${s.login},A`],
  moodle: [
    'Identifier,Full name,ID number,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified',
    (s) => `Participant ${s.user},${s.first} ${s.last},${s.id},${s.login}@example.org,Submitted,,10.00,Yes,-`,
  ],
  blackboard: ['Last Name,First Name,Username,Student ID,Last Access,Availability', (s) => `${s.last},${s.first},${s.login},${s.id},,Yes`],
  brightspace: ['OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator', (s) => `#${s.id},#${s.login},${s.last},${s.first},#`],
  plain: ['Number,Name,Email', (s) => `${s.id},${s.first} ${s.last},${s.login}@example.org`],
};

const SCHEMES = {
  canvas: (s, file) => `${(s.last + s.first).toLowerCase().replace(/\P{L}/gu, '')}_${s.user}_1002_${file}`,
  moodle: (s, file) => `${s.first} ${s.last}_${s.user}_assignsubmission_file/${file}`,
  blackboard: (s, file, title = 'HW_3') => `${title}_${s.login}_attempt_2027-03-01-10-02-00_${file}`,
  brightspace: (s, file) => `${s.user}-1003 - ${s.first} ${s.last} - Mar 1, 2027 1002 AM - ${file}`,
  byHand: (s, file) => `${s.id} ${file}`,
};

/** `files`: pairs of a path and the id that was typed. */
function grade(files, kind, { people = PEOPLE, decisions = {} } = {}) {
  const marks = [{ verdict: 'right', answer: 'unsafe' }];
  const entries = files.map(([source, student]) => ({ kind: 'marked', source, student, name: '', score: 1, marks }));
  const [header, rowOf] = LISTS[kind] ?? [];
  const list =
    kind &&
    readClassList(
      strToU8([header, ...people.map(rowOf)].join('\n')),
      people.map(({ id }) => id),
    );
  return new Gradebook(sheet, entries, decisions, list);
}

const personIn = ({ row }) => PEOPLE.find(({ id }) => row.some(({ text }) => text.endsWith(id)));
const filled = ({ listed }) => [...listed.keys()].map((row) => personIn(row).id);

test('no score reaches a classmate, and every disagreement is listed, for any list, naming scheme and typed ids', () => {
  const upload = fc.record({
    author: fc.nat(5),
    typed: fc.option(fc.constantFrom('9999', ...PEOPLE.map(({ id }) => id)), { freq: 2 }),
    name: fc.constantFrom('result', 'week_3_2027_r', 'result-ID'),
    isMailed: fc.constantFrom(false, false, false, true),
  });
  const course = fc.record({
    people: fc.shuffledSubarray(PEOPLE, { minLength: 2 }),
    kind: fc.constantFrom(...Object.keys(LISTS)),
    scheme: fc.constantFrom(...Object.keys(SCHEMES)),
    title: fc.constantFrom('Raft homework', 'HW_3', 'HW_3_2027', 'CS 1001'),
    folder: fc.constantFrom('', 'submissions/', 'submissions.zip/', 'gradebook_CS_Raft_2027-03-02-08-00-00.zip/'),
    uploads: fc.array(upload, { minLength: 1, maxLength: 8 }),
  });
  const property = fc.property(course, ({ people, kind, scheme, title, folder, uploads }) => {
    const files = uploads.map(({ author, typed, name, isMailed }, at) => {
      const person = people[author % people.length];
      const id = typed ?? person.id;
      if (isMailed) return [`mail-${at}.json`, person.id, person];
      return [folder + SCHEMES[scheme](person, `${name.replace('ID', id)}-${at}.json`, title), id, person];
    });
    const authorOf = (source) => files.find(([path]) => path === source)[2];
    const book = grade(files, kind, { people });
    for (const [row, { source }] of book.listed) expect(personIn(row)).toBe(authorOf(source));
    for (const { source, first } of book.rejected) expect(authorOf(source)).toBe(authorOf(first));
    for (const result of book.results) {
      const isOfClassmate = people.some((each) => each.id === result.student && each !== authorOf(result.source));
      const kinds = book.notes.filter((note) => note.result === result).map((note) => note.kind);
      if (isOfClassmate) expect(kinds.join()).toMatch(/other-id|other-name/);
    }
    // A student who made no mistake gets a score, whatever the others typed.
    const careful = files.filter(([, , person]) => files.every(([, id, author]) => author !== person || id === person.id));
    expect(filled(book)).toEqual(expect.arrayContaining(careful.map(([, id]) => id)));
  });
  fc.assert(property, { numRuns: 1_000 });
});

test.each([undefined, ...Object.keys(LISTS)])('names that only resemble those of Canvas merge nobody (list: %s)', (kind) => {
  const book = grade(
    PEOPLE.map(({ id }) => [`submissions/HW_3_${id}_result.json`, id]),
    kind,
  );
  expect([book.results.length, book.listed.size, book.notes]).toEqual([6, kind ? 6 : 0, []]);
});

test('Blackboard’s username decides the row', () => {
  const book = grade([[SCHEMES.blackboard(PEOPLE[1], 'r.json'), '1001']], 'blackboard');
  expect([filled(book), book.notes]).toMatchObject([['1002'], [{ kind: 'other-id', owner: 'Lee, Ann' }]]);
});

test('a Blackboard user who is not in the list fills no row', () => {
  const files = [
    [SCHEMES.blackboard(PEOPLE[0], 'r.json'), '1001'],
    [SCHEMES.blackboard({ login: 'gone' }, 'r.json'), '1003'],
  ];
  expect(filled(grade(files, 'blackboard'))).toEqual(['1001']);
});

test.each(['1002', '1003'])('the lecturer can give a disputed score to %s', (id) => {
  const files = [['1002/result-1003.json', '1003']];
  const book = grade(files, 'plain');
  expect(book.missing.filter(({ reason }) => reason === 'unassigned').map((each) => each.id)).toEqual(['1002', '1003']);
  expect(filled(grade(files, 'plain', { decisions: { assigned: { [resultKey(book.results[0])]: id } } }))).toEqual([id]);
});

test('a choice that 1.0.0 stored under the typed id still applies', () => {
  const files = [[SCHEMES.brightspace(PEOPLE[1], 'r.json'), '9999']];
  expect(filled(grade(files, 'brightspace', { decisions: { assigned: { 'typed 9999': '1002' } } }))).toEqual(['1002']);
});

test('a student who typed a classmate’s id is named with their own', () => {
  const book = grade([[SCHEMES.blackboard(PEOPLE[0], 'result.json'), '1002']], 'blackboard');
  expect(book.idOf(book.results[0])).toBe([...book.listed.keys()][0].id);
  expect(filled(book)).toEqual(['1001']);
});
