import * as fc from 'fast-check';
import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { readClassList } from './class-list.ts';
import { resultFileName } from './file-name.ts';
import { classListFor, Gradebook } from './gradebook.ts';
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

const MARKS = [{ verdict: 'right', answer: 'unsafe' }];
const entriesOf = (files) =>
  files.map(([source, student, name = '']) => ({ kind: 'marked', source, student, name, score: 1, marks: MARKS }));

/** `files`: each a path, the typed id and optionally the typed name. */
function grade(files, kind, { people = PEOPLE, decisions = {} } = {}) {
  const entries = entriesOf(files);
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

test('no score reaches a classmate, and every disagreement is listed, for any list, naming scheme and typed ids', async () => {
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
    // A student who made no mistake gets a score, whatever the others typed, unless a classmate may have mistyped their id.
    const doubted = book.notes.flatMap(({ kind, row }) => (kind === 'near-id' ? personIn(row).id : []));
    const careful = files.filter(([, , person]) => files.every(([, id, author]) => author !== person || id === person.id));
    expect([...filled(book), ...doubted]).toEqual(expect.arrayContaining(careful.map(([, id]) => id)));
  });
  await fc.assert(property, { numRuns: 1_000 });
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
/** Ways to write one's own name that the list does not have. */
const VARIED_NAMES = [
  ({ first, last }) => `${first} T. ${last}`,
  ({ first, last }) => `${first} Maria ${last}`,
  ({ first, last }) => `${last}, ${first} (Sunny)`,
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

test('a cell is filled exactly if all evidence fits one student, whatever its kind and order', async () => {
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
        // The classmates have similar ids and no results, so an id alone is not enough.
        const restsOnId = sets.length === 1 && owners.length === 1;
        expect(filled(book)).toEqual(common.length === 1 && !restsOnId ? [common[0].id] : []);
        expect(book.notes.some(({ kind }) => kind === 'near-id')).toBe(restsOnId);
        const toCheck = book.notes.flatMap(({ clues = [] }) => clues.flatMap(({ students }) => students.map(personIn)));
        expect(new Set(toCheck)).toEqual(new Set(common.length === 1 ? [] : sets.flat()));
      }
    },
  );
  await fc.assert(property, { numRuns: 400 });
});

test('in a class without mistakes, with namesakes and nicknames, every cell is filled', async () => {
  const nickname = ({ last }) => [`Sunny ${last}`];
  const habit = fc.record({
    name: anyOf([...NAMES, nickname, ...VARIED_NAMES.map((form) => (person) => [form(person)]), () => ['Amy'], () => ['Lee']]),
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
    // Only a nickname without any word of the student's name is listed.
    const isNickname = ({ result }) =>
      !fullName(CLASS.find(({ id }) => id === result.student)).includes(result.name) && !result.name.includes(' ');
    expect(book.notes.filter((note) => note.kind !== 'by-id' || !isNickname(note))).toEqual([]);
  });
  await fc.assert(property, { numRuns: 200 });
});

test.each([
  ['Liz Jones', ['by-id']],
  ['Bob', ['by-id']],
  ['Liz Berg', []],
  ['A.', []],
  ['', []],
])('the name “%s” beside a typed id gets the notes %j', (name, kinds) => {
  const book = grade([['r.json', '1004', name]], 'plain', { people: [PEOPLE[3]] });
  expect(book.unconfirmed).toHaveLength(1);
  expect([filled(book), book.notes.map(({ kind }) => kind)]).toEqual([['1004'], kinds]);
});

test.each([
  ['1005', ['1005']],
  ['', []],
])('the lecturer can move a score that rests on an id beside another name to “%s”', (id, ids) => {
  expect(filled(grade([['r.json', '1004', 'Bob']], 'plain', { decisions: { assigned: { 'typed 1004': id } } }))).toEqual(ids);
});

test.each([
  ['their id', '1004', 'Ann Smith', 'other-name'],
  ['their name', '9999', 'Amy van der Berg', 'ambiguous-row'],
])('a student keeps their own result if another file has only %s', (_what, id, name, kind) => {
  const book = grade(
    [
      ['a.json', id, name],
      ['b.json', '1004', 'Berg'],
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

test('with mistyped ids, no score lands in the row of a student whom the typed name fits worse', async () => {
  const upload = fc.record({
    author: anyOf(PEOPLE),
    typed: fc.option(anyOf(['9999', ...PEOPLE.map(({ id }) => id)]), { freq: 2 }),
    name: anyOf([fullName, ...VARIED_NAMES]),
  });
  const schemes = anyOf([...Object.values(SCHEMES), (_, file) => file]);
  const property = fc.property(anyOf(Object.keys(LISTS)), schemes, fc.array(upload, { minLength: 1 }), (kind, scheme, uploads) => {
    const files = uploads.map(({ author, typed, name }, at) => [scheme(author, `r${at}.json`), typed ?? author.id, name(author), author]);
    const book = grade(files, kind);
    const authorOf = (source) => files.find(([path]) => path === source)[3];
    for (const [row, { source, merged = [] }] of book.listed) {
      for (const each of [source, ...merged]) expect(authorOf(each)).toBe(personIn(row));
    }
    const held = book.results.filter((result) => ![...book.listed.values()].includes(result));
    expect(book.notes.map(({ result }) => result)).toEqual(expect.arrayContaining(held));
  });
  await fc.assert(property, { numRuns: 400 });
});

test.each(['Zoë', 'Z. Roe', 'Sunny Neil-Roe', 'Zoe T. O’Neil-Roe'])('the name %s holds a score with a classmate’s id', (name) => {
  const book = grade([['r.json', '1004', name]], 'plain');
  expect([filled(book), book.notes]).toMatchObject([[], [{ kind: 'other-name' }]]);
  expect(book.missing.filter(({ reason }) => reason === 'unassigned').map(({ id }) => id)).toEqual(['1003', '1004']);
});

test.each(['Amy Jones', 'Sunny Neil-Roe', 'Zoë'])('the similar name %s gives no score by itself', (name) => {
  expect(filled(grade([['r.json', '9999', name]], 'plain'))).toEqual([]);
});

test.each(['canvas', 'moodle', 'blackboard'])('a file that names a classmate is held, whoever uploaded it to %s', (system) => {
  const files = [[SCHEMES[system](PEOPLE[3], 'r.json'), '1003', fullName(PEOPLE[2])]];
  const book = grade(files, system);
  expect([filled(book), book.notes]).toMatchObject([[], [{ kind: 'other-name' }]]);
  const { id } = book.missing[3];
  expect(filled(grade(files, system, { decisions: { assigned: { [resultKey(book.results[0])]: id } } }))).toEqual(['1004']);
});

test.each(['canvas', 'moodle'])('a number of %s beside another name never reaches its row', async (system) => {
  const names = anyOf([...PEOPLE, { first: 'Group', last: 'B' }, { first: 'Team', last: 'Smith' }]);
  const property = fc.property(names, anyOf(PEOPLE), (named, numbered) => {
    fc.pre(named !== numbered);
    const certain = [`submissions/${SCHEMES[system](CLASS[6], 'r.json')}`, '1007'];
    const misnamed = [`submissions/${SCHEMES[system]({ ...named, user: numbered.user }, 'r.json')}`, '9999'];
    expect(filled(grade([certain, misnamed], system, { people: CLASS }))).not.toContain(numbered.id);
  });
  await fc.assert(property);
});

function gradeWith(text, files, decisions = {}) {
  const entries = entriesOf(files);
  const book = new Gradebook(sheet, entries, decisions, classListFor(entries, strToU8(text), {}));
  return { book, rows: [...book.listed].map(([{ id }, { student }]) => `${id}: ${student}`), notes: book.notes.map(({ kind }) => kind) };
}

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
  expect(gradeWith(WORKSHEETS[kind], files)).toMatchObject({ rows: ['1: a', '2: b'], notes: [] });
});

test.each(['named', 'hiddenGroups', 'translated'])('a group’s number is no participant’s (%s)', (kind) => {
  const files = [['Group B_2_assignsubmission_file/r.json', 'c', 'Cy Doe']];
  expect(gradeWith(WORKSHEETS[kind], files)).toMatchObject({ rows: [], notes: ['other-name'] });
});

test.each([
  'Name\nAnn Lee\nBo Chen\nAnn Doe',
  'Ann Lee\nBo Chen\nAnn Doe',
  'Ann,Lee\nBo,Chen\nAnn,Doe',
  '1,Ann Lee,A\n2,Bo Chen,A\n3,Ann Doe,B',
  'Course\nFirst name,Last name,ID number\nAnn,Lee,\nBo,Chen,\nAnn,Doe,',
  'Ann Lee,Red\nBo Chen,Red\nAnn Doe,Blue',
  'Student,Quiz\nAnn Lee,\nBo Chen,\nAnn Doe,',
])('the names alone fill the list %j', (text) => {
  const files = [
    ['r.json', '1001', 'lee, ann'],
    ['Bo Chen_7_assignsubmission_file/r.json', '1002'],
  ];
  const { book, ...outcome } = gradeWith(text, files);
  expect(outcome).toEqual({ rows: ['Ann Lee: 1001', 'Bo Chen: 1002'], notes: [] });
  expect(book.missing).toEqual([{ id: 'Ann Doe', name: 'Ann Doe', reason: 'nothing' }]);
});

test('in a list of names, namesakes and nicknames wait for the lecturer’s choice', () => {
  const text = 'Name\nAnn Lee\nAnn Lee\nRobert Chen';
  const files = [
    ['a.json', '1001', 'Ann Lee'],
    ['b.json', '1002', 'Bob Chen'],
  ];
  const { book, ...outcome } = gradeWith(text, files);
  expect(outcome).toEqual({ rows: [], notes: ['other-name', 'other-name'] });
  const assigned = Object.fromEntries(book.results.map((result, at) => [resultKey(result), book.missing[at + 1].id]));
  expect(gradeWith(text, files, { assigned }).rows).toEqual(['Ann Lee #2: 1001', 'Robert Chen: 1002']);
});

test('a student without an id in the list is compared too', () => {
  expect(gradeWith('Id,Name\n1001,Ann Lee\n,Bo Chen', [['r.json', '1001', 'Bo Chen']])).toMatchObject({ rows: [], notes: ['other-name'] });
});

test('rows found by an id are listed in the order of the results, also beside a nickname, and before rows found by a name', () => {
  const files = [
    ['a.json', '0001', 'May van der Berg'],
    ['b.json', '1001', 'Bob'],
    ['c.json', '1004', 'Amy van der Berg'],
  ];
  expect(filled(grade(files, 'plain', { people: [PEOPLE[0], PEOPLE[3], PEOPLE[4]] }))).toEqual(['1001', '1004', '1005']);
});

function gradeTwoWith(listText) {
  const entries = entriesOf([
    ['a.json', 'al1', 'Ann Lee'],
    ['b.json', 'bc2', 'Bobby'],
  ]);
  return new Gradebook(sheet, entries, {}, classListFor(entries, strToU8(listText), {}));
}

test.each([
  ['sections', 'Login,Section,Marks\nal1,Tuesday,\nbc2,Friday,', []],
  ['an unknown column', 'Login,Weekday\nal1,Tuesday\nbc2,Friday', []],
  ['no headings', 'al1,Tuesday\nbc2,Friday', []],
  ['email addresses', 'Login,Email\nal1,ann.lee@example.org\nbc2,bo.chen@example.org', []],
  ['tutors', 'Login,Tutor\nal1,Max Roe\nbc2,Ann Lee', []],
  ['an empty name', 'Login,Name,Weekday\nal1,Ann Lee,Tuesday\nbc2,,Friday', []],
  ['names under an unknown heading', 'Login,Naam\nal1,Ann Lee\nbc2,Bo Chen', ['by-id']],
])('a typed name is compared only with a listed name: a list with %s', (_name, listText, kinds) => {
  const book = gradeTwoWith(listText);
  expect([book.listed.size, book.notes.map(({ kind }) => kind)]).toEqual([2, kinds]);
});

test('a section is not shown as the name of a student', () => {
  const book = gradeTwoWith('Login,Section,Marks\nal1,Tuesday,\nbc2,Friday,');
  expect(book.results.map((result) => book.nameOf(result))).toEqual(['Ann Lee', 'Bobby']);
});

test.each([
  ['```csv', '```', '\n'],
  ['```', '```', '\r\n'],
  ['~~~', '~~~', '\n'],
])('the fence %s around a class list is no student', (opening, closing, lineEnd) => {
  const text = [opening, 'Id,Name', '1001,Ann Lee', '1002,Bo Chen', closing, ''].join(lineEnd);
  expect(readClassList(strToU8(text), ['1001']).students.map(({ name }) => name)).toEqual(['Ann Lee', 'Bo Chen']);
});
