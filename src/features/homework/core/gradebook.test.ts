import * as fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { sourceOf } from '#input';
import { CONTAINERS } from './containers.testkit.ts';
import { documentFragment, writeDocument } from './documents.ts';
import { entryOf } from './entry.ts';
import { Gradebook } from './gradebook.ts';
import { SAMPLE, sheetOf } from './homework.testkit.ts';
import { receivedIn } from './intake.ts';
import { emptyResult } from './worksheet.ts';

const change = { type: 'change', text: 'A vote is forgotten.', outcome: 'unsafe', link: '?tab=own-raft' };
const sheet = await sheetOf({ ...SAMPLE, items: [change, change, change] });

/** `answers` has a letter for each question: right, wrong, or - for none. */
function resultOf(student, answers) {
  const given = [...answers].flatMap((letter, at) => (letter === '-' ? [] : [[`${at + 1}.1`, letter === 'r' ? 'unsafe' : 'harmless']]));
  return { ...emptyResult(sheet, student, ''), answers: Object.fromEntries(given) };
}

const bytesOf = (content) => (typeof content === 'string' ? strToU8(content) : content);
const zipOf = (files) => zipSync(Object.fromEntries(files.map(([name, content]) => [name, bytesOf(content)])));
const file = (name, student, answers) => [name, writeDocument(resultOf(student, answers))];
const scoresOf = ({ results }) => results.map(({ student, score }) => `${student} ${score}`);

async function grade(files, decisions) {
  const entries = [];
  for await (const received of receivedIn(files.map(([name, content]) => sourceOf(name, content))))
    entries.push(await entryOf(sheet, received));
  return new Gradebook(sheet, entries, decisions);
}

async function packed(name, container, result, isCut = false) {
  const [link, json] = [`https://example.org/lab/${await documentFragment(result)}`, writeDocument(result)];
  const [extension, content] = CONTAINERS[container](isCut ? link.slice(0, -25) : link, isCut ? json.slice(0, -25) : json);
  return [`${name}.${extension}`, content];
}

test.each(Object.keys(CONTAINERS))('a result in %s is graded once, and listed once if it is cut', async (container) => {
  const whole = await grade([await packed('a', container, resultOf('s1', 'rwr'))]);
  expect([scoresOf(whole), whole.rejected]).toEqual([['s1 2'], []]);
  const cut = await grade([await packed('a', container, resultOf('s1', 'rwr'), true)]);
  expect(cut.rejected.map(({ problem }) => problem.code)).toEqual([expect.stringMatching(/^(cut-off|not-json)$/)]);
});

const JUNK = ['', 'An essay.', '%PDF-1.7\n', Uint8Array.of(0xff, 0xd8, 0xff, 0), zipSync({}), zipSync({ a: strToU8('a') }).slice(0, 40)];

test('graded plus listed equals submitted, and scores depend on neither order nor packing', async () => {
  const submission = fc.record({
    student: fc.constantFrom('s1', 's2', 's3'),
    answers: fc.string({ unit: fc.constantFrom('r', 'w', '-', '-'), minLength: 3, maxLength: 3 }),
    container: fc.constantFrom(...Object.keys(CONTAINERS)),
    isCut: fc.constantFrom(false, false, false, true),
    copies: fc.integer({ min: 1, max: 2 }),
    position: fc.nat(),
  });
  const property = fc.property(fc.array(submission, { maxLength: 8 }), fc.subarray(JUNK), fc.nat(2), async (submissions, junk, layers) => {
    const intact = submissions.filter(({ isCut }) => !isCut);
    const plain = await grade(intact.map(({ student, answers }, at) => file(`${at}.json`, student, answers)));
    const shuffled = submissions.toSorted((a, b) => a.position - b.position).flatMap((each) => Array(each.copies).fill(each));
    const files = await Promise.all(
      shuffled.map((each, at) => packed(`f${at}x`, each.container, resultOf(each.student, each.answers), each.isCut)),
    );
    files.push(...junk.map((content, at) => [`f${shuffled.length + at}x`, content]));
    let given = files;
    for (let layer = 0; layer < layers && files.length > 0; layer++) given = [['class.zip', zipOf(given)]];
    const book = await grade(given);
    const accounted = [
      ...book.results.flatMap(({ source, merged = [] }) => [source, ...merged]),
      ...book.rejected.map(({ source }) => source),
    ];
    expect(accounted.map((source) => Number(/f(\d+)x/.exec(source)[1])).sort((a, b) => a - b)).toEqual(files.map((_, at) => at));
    expect(scoresOf(book)).toEqual(scoresOf(plain));
    expect(book.results.map(({ student }) => student)).toEqual([...new Set(intact.map(({ student }) => student))].sort());
  });
  await fc.assert(property, { numRuns: 60 });
});

test('results that do not contradict each other are merged', async () => {
  const book = await grade([file('early', 's1', 'r--'), file('phone', 's1', 'rw-'), file('laptop', 'S 1', '--r')]);
  expect(book.results).toMatchObject([{ score: 2, source: 'phone', merged: [expect.any(String)] }]);
  expect(book.rejected).toMatchObject([{ source: 'early', relation: 'contained' }]);
});

test('of conflicting results the best counts, unless the lecturer prefers another or drops the question', async () => {
  const files = [file('first', 's1', 'wr-'), file('second', 's1', 'rr-')];
  expect(await grade(files)).toMatchObject({ results: [{ score: 2 }], notes: [{ kind: 'conflict' }], rejected: [{ source: 'first' }] });
  expect(scoresOf(await grade(files, { preferred: ['first'] }))).toEqual(['s1 1']);
  expect(await grade(files, { dropped: ['1.1'] })).toMatchObject({ maximum: 2, results: [{ score: 1 }] });
});

test.each([
  ['Ada_11_assignsubmission_file/r.json', 'Bob_12_assignsubmission_file/r.json'],
  ['submissions/ada_11_501_r.json', 'submissions/bob_LATE_12_text.html'],
])("a classmate's id does not replace their result (%s)", async (ada, bob) => {
  const book = await grade([file(bob, 's1', 'www'), file(ada, 's1', 'rrr')]);
  expect(book.results.map(({ submitter, score }) => [submitter.id, score])).toEqual([
    ['11', 3],
    ['12', 0],
  ]);
  expect(book.notes.map(({ kind }) => kind)).toEqual(['shared-id', 'shared-id', ...(bob.includes('LATE') ? ['late'] : [])]);
});

test('ordinary names with numbers are not taken for those of Canvas', async () => {
  expect(scoresOf(await grade([file('week_3_1_r.json', 's1', 'rrr'), file('week_3_2_r.json', 's2', 'r--')]))).toEqual(['s1 3', 's2 1']);
});

test("one student's large archive is listed, node_modules is skipped, and the rest is graded", async () => {
  const project = (folder, count) =>
    zipSync(
      {
        ...Object.fromEntries(Array.from({ length: count }, (_, at) => [`${folder}/${at}`, new Uint8Array()])),
        r: strToU8(file('', 's2', 'rr-')[1]),
      },
      { level: 0 },
    );
  const book = await grade([
    ['class.zip', zipOf([['a.zip', project('venv', 10_001)], ['b.zip', project('node_modules', 41_000)], file('c', 's1', 'r--')])],
  ]);
  expect(scoresOf(book)).toEqual(['s1 1', 's2 2']);
  expect(book.rejected).toMatchObject([{ source: 'class.zip/a.zip', problem: { code: 'too-many', path: 'class.zip/a.zip' } }]);
});

test('a PDF, a picture and the assignment in place of a result are named', async () => {
  const own = writeDocument(sheet.assignment);
  const book = await grade([
    ['a', JUNK[2]],
    ['b', JUNK[3]],
    ['c_1_assignsubmission_file/x', own],
    ['mine', own],
  ]);
  expect(book).toMatchObject({ rejected: [{ format: 'pdf' }, { format: 'picture' }, { kind: 'assignment' }], assignmentFiles: ['mine'] });
});

test('two results in one file are both found', async () => {
  expect(scoresOf(await grade([['both', file('', 's1', 'r--')[1] + file('', 's2', 'rr-')[1]]]))).toEqual(['s1 1', 's2 2']);
});
