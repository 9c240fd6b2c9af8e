import fc from 'fast-check';
import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { readClassList } from './class-list.ts';
import { resultFileName } from './file-name.ts';
import { Gradebook } from './gradebook.ts';
import { SAMPLE, sheetOf } from './homework.testkit.ts';
import { resultKey } from './roster.ts';

const sheet = await sheetOf({
  ...SAMPLE,
  title: 'CS 1001',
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

/** With a namesake of the first student. */
const CLASS = [...PEOPLE, { ...PEOPLE[0], login: 'alee7', id: '1007', user: 7 }];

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

/** `files`: each a path, the typed id and optionally the typed name. */
function grade(files, kind, { people = PEOPLE, decisions = {} } = {}) {
  const marks = [{ verdict: 'right', answer: 'unsafe' }];
  const entries = files.map(([source, student, name = '']) => ({ kind: 'marked', source, student, name, score: 1, marks }));
  const [header, rowOf] = LISTS[kind] ?? [];
  const list =
    kind &&
    readClassList(
      strToU8([header, ...people.map(rowOf)].join('\n')),
      people.map(({ id }) => id),
    );
  return new Gradebook(sheet, entries, decisions, list);
}

const personIn = ({ row }) => CLASS.find(({ id }) => row.some(({ text }) => text.endsWith(id)));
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
    const book = grade(
      files.map((file) => file.slice(0, 2)),
      kind,
      { people },
    );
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

const fullName = ({ first, last }) => `${first} ${last}`;
const namesakesOf = (person) => CLASS.filter((each) => fullName(each) === fullName(person));
const downloaded = (id) => resultFileName(id, sheet.assignment.title);

/** Each way to refer to a person gives a text, and the people whom that text fits. */
const NAMES = [
  (person) => [fullName(person), namesakesOf(person)],
  (person) => [`${person.last}, ${person.first}`.toUpperCase(), namesakesOf(person)],
  () => ['Sunny', []],
  () => ['', []],
];
const MENTIONS = [
  ...NAMES,
  ...['id', 'login'].map((key) => (person) => [person[key], [person]]),
  (person) => [`${person.login}@example.org`, [person]],
];
const PLACES = [
  (path, text) => `by ${text}/${path}`,
  (path, text) => `${text} sent ${path}`,
  (path, text) => path.replace('.json', ` from ${text}.json`),
];

const anyOf = (values) => fc.constantFrom(...values);
const pathWith = (id, mentions) => mentions.reduce((path, [place, text]) => place(path, text), downloaded(id));

test('a cell is filled exactly if all evidence fits one student, whatever its kind and order', () => {
  const person = fc.oneof({ arbitrary: fc.constant(CLASS[0]), weight: 2 }, anyOf(CLASS));
  const reference = (forms) => fc.tuple(anyOf(forms), person).map(([form, each]) => form(each));
  const typedId = reference([(each) => [each.id, [each]], () => ['9999', []]]);
  const mention = fc.tuple(anyOf(PLACES), reference(MENTIONS)).map(([place, [text, people]]) => [place, text, people]);
  const property = fc.property(
    anyOf(Object.keys(LISTS)),
    typedId,
    reference(NAMES),
    fc.array(mention, { maxLength: 3 }),
    (kind, [id, owners], [name, named], mentions) => {
      const sets = [owners, named, ...mentions.map(([, , people]) => people)].filter(({ length }) => length > 0);
      const common = CLASS.filter((each) => sets.length > 0 && sets.every((set) => set.includes(each)));
      for (const order of [mentions, mentions.toReversed()]) {
        const source = `Course 1004/${pathWith(id, order)}`;
        const book = grade(
          [
            [source, id, name],
            ['Course 1004/guest.json', 'guest'],
          ],
          kind,
          { people: CLASS },
        );
        expect(filled(book)).toEqual(common.length === 1 ? [common[0].id] : []);
        expect(book.unconfirmed).toHaveLength(sets.length === 1 ? owners.length : 0);
        const toCheck = book.notes.flatMap(({ clues = [] }) => clues.flatMap(({ students }) => students.map(personIn)));
        expect(new Set(toCheck)).toEqual(new Set(common.length === 1 ? [] : sets.flat()));
      }
    },
  );
  fc.assert(property, { numRuns: 400 });
});

test('in a class without mistakes, with namesakes and nicknames, every cell is filled', () => {
  const nickname = ({ last }) => [`Sunny ${last}`];
  const habit = fc.record({
    name: anyOf([...NAMES, nickname, () => ['Amy'], () => ['Lee']]),
    mentions: fc.array(fc.tuple(anyOf(PLACES), anyOf([...MENTIONS, nickname])), { maxLength: 2 }),
  });
  const schemes = anyOf([...Object.values(SCHEMES), (_, file) => file]);
  const property = fc.property(anyOf(Object.keys(LISTS)), schemes, fc.tuple(...CLASS.map(() => habit)), (kind, scheme, habits) => {
    const files = CLASS.map((person, at) => {
      const mentions = habits[at].mentions.map(([place, form]) => [place, form(person)[0]]);
      return [scheme(person, pathWith(person.id, mentions)), person.id, habits[at].name(person)[0]];
    });
    const book = grade(files, kind, { people: CLASS });
    expect([...book.listed].map(([row, { student }]) => [personIn(row).id, student])).toEqual(CLASS.map(({ id }) => [id, id]));
    expect(book.notes).toEqual([]);
  });
  fc.assert(property, { numRuns: 200 });
});

test.each([
  ['their id', '1004', 'Ann Smith', 'other-name'],
  ['their name', '9999', 'Amy van der Berg', 'ambiguous-row'],
])('a student keeps their own result if another file has only %s', (_what, id, name, kind) => {
  const book = grade(
    [
      ['a.json', id, name],
      ['b.json', '1004'],
    ],
    'canvas',
  );
  expect([...book.listed.values()]).toMatchObject([{ source: 'b.json' }]);
  expect(book.notes.map((note) => note.kind)).toContain(kind);
});

test.each([
  [{}, ['1004']],
  [{ 'typed 9999': '1005' }, ['1005']],
  [{ 'typed 9999': '' }, []],
])('a name alone gives way to the stored choices %j', (assigned, ids) => {
  expect(filled(grade([['r.json', '9999', 'Amy van der Berg']], 'plain', { decisions: { assigned } }))).toEqual(ids);
});
