import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse } from 'd3';
import { zipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { perfectResult, SAMPLE, sheetOf } from '#features/homework/core/homework.testkit.ts';
import { documentFragment, variantOf, type Worksheet, writeDocument } from '#features/homework/core/index.ts';
import { decodeLink, fromCompact, presetScenario, runScenario, toCompact } from '#scenario';
import { flotilla, folderWith } from './cli.testkit.ts';

let sheet: Worksheet;
let most: number;
beforeAll(async () => {
  sheet = await sheetOf();
  most = sheet.tasks.length;
});

/** Grades files, given by name as documents, text or bytes. */
async function grade(files, ...options: string[]) {
  const contents = Object.entries(files).map(([name, file]) => [`results/${name}`, file.format ? writeDocument(file) : file]);
  const folder = folderWith({ 'assignment.json': writeDocument(SAMPLE), ...Object.fromEntries(contents) });
  return { folder, ...(await flotilla(['grade', ...options, join(folder, 'assignment.json'), join(folder, 'results')])) };
}

const gradeJson = async (files) => JSON.parse((await grade(files, '--json')).out);
const linkTo = async (document) => `https://example.org/lab/${await documentFragment(document)}`;

test('prints a table, a chart and solutions, with progress', async () => {
  const { code, out, progress } = await grade({
    'a.json': perfectResult(sheet, 's1', 'Ada'),
    'b.json': { ...perfectResult(sheet, 's2'), solutions: {} },
  });
  expect(code).toBe(0);
  expect(out).toMatch(new RegExp(`^s1 +${most}/${most}( +✓){${most}} +Ada$`, 'm'));
  expect(out).toMatch(/2\.1 Two leaders\n +█{10} +1 +✓ Correct\n +0 +✗ Wrong\n +█{10} +1 +- No answer/);
  expect(out).toContain('  s1 2.1 http://127.0.0.1:8090/#lesson/v1/');
  expect(out).toContain('2 results graded, 0 not counted.');
  expect(progress).toContain('Grading result 2');
});

test('an edited score is replaced by the true one', async () => {
  const { results } = await gradeJson({ 'a.json': { ...perfectResult(sheet, 's1'), answers: {}, score: 100 } });
  expect(results).toMatchObject([{ student: 's1', score: 1, claimed: 100 }]);
});

test("answers copied from another student are marked against one's own variants", async () => {
  const copied = { ...perfectResult(sheet, 's1'), student: 's2' };
  const { results } = await gradeJson({ 'a.json': copied });
  const generated = sheet.tasks.filter(({ type }) => type === 'logs');
  const expected = generated.map((task) => (variantOf(sheet, task, 's2').answer === copied.answers[task.key] ? 'right' : 'wrong'));
  expect(expected).toContain('wrong');
  expect(results[0].marks.slice(-3).map(({ verdict }) => verdict)).toEqual(expected);
});

test('a solution counts only if its commands reach the goal on the given cluster', async () => {
  const changed = (student: string, change) => {
    const result = perfectResult(sheet, student);
    const { frame, scenario } = result.solutions['2.1'];
    return { ...result, solutions: { '2.1': { frame, scenario: change(fromCompact(scenario).value) } } };
  };
  const { results } = await gradeJson({
    'a.json': changed('a', toCompact),
    'b.json': changed('b', (scenario) => toCompact({ ...scenario, acts: [] })),
    'c.json': changed('c', (scenario) => toCompact({ ...scenario, seed: 1 })),
    'd.json': changed('d', () => 'solved'),
  });
  const marks = results.map(({ marks }) => marks.find(({ key }) => key === '2.1'));
  expect(marks.map(({ verdict, answer }) => `${verdict} ${answer}`)).toEqual([
    'right solved',
    'wrong not-reached',
    'wrong other-setup',
    'wrong damaged',
  ]);
  const { scenario, step, lesson } = decodeLink(new URL(marks[0].link).hash, presetScenario).value;
  expect(lesson.isChallenge).toBe(true);
  expect(runScenario(scenario, step).frames[step].nodes.filter(({ state }) => state === 'StateLeader')).toHaveLength(2);
});

test('a solution that is too expensive is not replayed, and the other answers count', async () => {
  const withCommands = (student, count, command) => {
    const result = perfectResult(sheet, student);
    const scenario = fromCompact(result.solutions['2.1'].scenario).value;
    const { after } = scenario.acts.at(-1);
    const acts = [...scenario.acts, ...Array.from({ length: count }, (_, at) => ({ after: after + at + 1, command }))];
    return { ...result, solutions: { '2.1': { frame: 200_000, scenario: toCompact({ ...scenario, acts }) } } };
  };
  const { results, notes } = await gradeJson({
    'a.json': withCommands('a', 90, { type: 'add-machine' }),
    'b.json': withCommands('b', 501, { type: 'campaign', node: 1 }),
  });
  expect(results.map(({ score }) => score)).toEqual([most - 1, most - 1]);
  expect(notes.map(({ kind }) => kind)).toEqual(['over-budget', 'over-budget']);
});

test('damaged, duplicate and foreign results are listed and do not stop the rest', async () => {
  const good = perfectResult(sheet, 'S 1');
  const { results, rejected } = await gradeJson({
    'a.json': good,
    'b.json': good,
    'c.json': { ...good, student: 'ｓ1', answers: {} },
    'cut.json': writeDocument(good).slice(0, 200),
    'cut-link.txt': (await linkTo(good)).slice(0, -30),
    'empty.json': '',
    'essay.pdf': Uint8Array.of(0x25, 0x50, 0, 0, 0xff, 1, 2, 3),
    'foreign.json': perfectResult(await sheetOf({ ...SAMPLE, seed: 8, title: 'Week 4' }), 's2'),
    'later.json': { ...good, version: 99 },
    'no-id.json': { ...good, student: ' ' },
    'other.json': { ...SAMPLE, seed: 8 },
    'own.json': { ...SAMPLE, title: 'A corrected title' },
    'unknown-key.json': { ...good, student: 's3', answers: { '9.9': '1' } },
    'z.json': perfectResult(sheet, 's4'),
    '._z.json': Uint8Array.of(0, 5, 22, 7),
  });
  expect(results.map(({ student }) => student)).toEqual(['S 1', 's4']);
  expect(Object.fromEntries(rejected.map(({ source, kind, reason }) => [source.replace(/.*[/\\]/, ''), `${kind}: ${reason}`]))).toEqual({
    'b.json': expect.stringMatching(/^duplicate: It has the same answers/),
    'c.json': expect.stringMatching(/^duplicate: .* would score 1\.$/),
    'cut.json': expect.stringMatching(/^damaged: It is not valid JSON/),
    'cut-link.txt': expect.stringMatching(/^damaged: The link is incomplete/),
    'empty.json': expect.stringMatching(/^damaged: It contains no/),
    'essay.pdf': expect.stringMatching(/^not-searched: It is neither UTF-8 text/),
    'foreign.json': expect.stringMatching(/^foreign: .*Week 4/),
    'later.json': expect.stringMatching(/^damaged: .*later version/),
    'no-id.json': expect.stringMatching(/^damaged: The field “student”/),
    'other.json': expect.stringMatching(/^other-assignment/),
    'unknown-key.json': expect.stringMatching(/^damaged: The field “answers\.9\.9”/),
  });
});

test('results come in archives, in UTF-16, and as links in mails and exports', async () => {
  const [a, b, c, d, e] = ['a', 'b', 'c', 'd', 'e'].map((student) => perfectResult(sheet, student));
  const [linkC, linkD, linkE] = await Promise.all([c, d, e].map(linkTo));
  const { results, rejected } = await gradeJson({
    'moodle.zip': zipSync({ 'Ada_assignsubmission_file/result.json': new TextEncoder().encode(writeDocument(a)) }),
    'notepad.txt': Buffer.from(`\ufeff${writeDocument(b)}`, 'utf16le'),
    'export.html': `<a href="${linkC}">${linkC}</a><p>(${linkD.replace('?', '%3F').replace('=', '%3D')}).</p>`,
    'mail.txt': `Here it is:\r\n${linkE.replace(/.{72}/g, '$&\r\n')}\r\nThanks\r\n`,
  });
  expect(rejected).toEqual([]);
  expect(results.map(({ student, score }) => [student, score])).toEqual([a, b, c, d, e].map(({ student }) => [student, most]));
});

test('the assignment and a result can be links, and solutions then open on the same page', async () => {
  const { out } = await flotilla(['grade', await linkTo(SAMPLE), await linkTo(perfectResult(sheet, 's1'))]);
  expect(out).toContain('  s1 2.1 https://example.org/lab/#lesson/v1/');
});

test('the CSV has a byte order mark, and a spreadsheet reads ids and names as text', async () => {
  const people = [
    ['00123', '=HYPERLINK("x")'],
    ['1E5', '张伟'],
    ['2024001', 'O"Neil, Pat'],
    ['202400000000001', '@a;b'],
    ['3-4', 'May'],
    ['MAR1', 'TRUE'],
  ];
  const files = Object.fromEntries(people.map(([student, name], at) => [`${at}.json`, perfectResult(sheet, student, name)]));
  const path = join(folderWith(), 'grades.csv');
  await grade(files, '--csv', path);
  const text = readFileSync(path, 'utf8');
  expect(text).toMatch(/^\ufeffstudent,name,score,maximum,Q1\.1,.*Q2\.1 solution,file\r\n/);
  const rows = csvParse(text.slice(1)).sort((a, b) => (a.file < b.file ? -1 : 1));
  expect(rows.map(({ student, name }) => [student, name])).toEqual([
    ["'00123", `'=HYPERLINK("x")`],
    ["'1E5", '张伟'],
    ['2024001', 'O"Neil, Pat'],
    ["'202400000000001", "'@a;b"],
    ["'3-4", 'May'],
    ["'MAR1", "'TRUE"],
  ]);
  expect(rows[0]).toMatchObject({ score: `${most}`, 'Q2.1': '1', 'Q2.1 solution': expect.stringContaining('#lesson/v1/') });
  expect((await grade(files, '--csv', '-')).out).toMatch(/^\ufeffstudent,/);
});

test('names cannot send control characters to the terminal', async () => {
  const { out } = await grade({ 'a.json': perfectResult(sheet, 's1', 'A\x1b[2J\nB') });
  expect(out).toContain('A [2J B');
});

test('exits with 1 if nothing was graded, and with 2 if the assignment cannot be used', async () => {
  const { code, out, folder } = await grade({ 'a.json': '{' });
  expect([code, out]).toEqual([1, expect.stringContaining('0 results graded, 1 not counted.')]);
  const other = folderWith({
    'result.json': writeDocument(perfectResult(sheet, 's1')),
    'broken.json': writeDocument({ ...SAMPLE, items: [{ type: 'lesson', source: 'scenario: x\nsteps:\n  explode' }] }),
  });
  for (const [first, message] of [
    ['result.json', 'is a result. The assignment comes first.'],
    ['broken.json', 'Item 1 of the assignment has an error in line 3'],
    ['missing.json', 'missing.json'],
  ]) {
    expect(await flotilla(['grade', join(other, first), folder])).toMatchObject({ code: 2, errors: expect.stringContaining(message) });
  }
});

test('a question about a changed rule is marked against its outcome', async () => {
  const change = { type: 'change', text: 'A vote is forgotten.', outcome: 'unsafe', link: '?tab=own-raft&exercise=vote-in-memory' };
  const assignment = { ...SAMPLE, items: [change, change] };
  const result = { ...perfectResult(await sheetOf(assignment), 's1'), answers: { '1.1': 'unsafe', '2.1': 'harmless' } };
  const { out } = await flotilla(['grade', '--json', await linkTo(assignment), await linkTo(result)]);
  expect(JSON.parse(out).results[0].marks.map(({ verdict }) => verdict)).toEqual(['right', 'wrong']);
  const script = { ...SAMPLE, items: [{ ...change, link: 'javascript:alert(1)' }] };
  expect((await flotilla(['grade', await linkTo(script), await linkTo(result)])).errors).toContain('items.0.link');
});

test('--csv replaces no assignment, result or other input', async () => {
  const result = writeDocument(perfectResult(sheet, 's1'));
  const files = {
    'assignment.json': writeDocument(SAMPLE),
    'a.json': result,
    'cut.json': result.slice(0, 100),
    'links.csv': `id,link\n1,${await linkTo(perfectResult(sheet, 's2'))}\n`,
    'class.zip': zipSync({ 'a.json': new TextEncoder().encode(result) }),
    'notes.txt': 'Handed in on paper.',
    'results/b.json': result,
    'results/essay.txt': 'An essay.',
  };
  const folder = folderWith(files);
  const inputs = ['assignment.json', 'results', 'notes.txt'].map((name) => join(folder, name));
  for (const [name, content] of Object.entries(files)) {
    const outcome = await flotilla(['grade', '--csv', `${folder}/./${name}`, ...inputs]);
    expect(outcome, name).toMatchObject({ code: 2, out: '', errors: expect.stringContaining('is not replaced') });
    expect(readFileSync(join(folder, name))).toEqual(Buffer.from(content));
  }
});

test('--csv replaces an earlier table, also among the results, but only if something was graded', async () => {
  const folder = folderWith({ 'assignment.json': writeDocument(SAMPLE), 'results/a.json': writeDocument(perfectResult(sheet, 's1')) });
  const gradeTo = (csv, input) => flotilla(['grade', '--csv', ...[csv, 'assignment.json', input].map((name) => join(folder, name))]);
  expect([(await gradeTo('results/grades.csv', 'results')).code, (await gradeTo('results/grades.csv', 'results')).code]).toEqual([0, 0]);
  for (const csv of ['results/grades.csv', 'new.csv']) {
    expect(await gradeTo(csv, 'mistyped')).toMatchObject({ code: 1, errors: expect.stringContaining('because no result was graded') });
  }
  expect(readFileSync(join(folder, 'results/grades.csv'), 'utf8')).toContain('\r\ns1,');
  expect(existsSync(join(folder, 'new.csv'))).toBe(false);
});

test.each([
  [{ items: Array(31).fill(SAMPLE.items[2]) }, 'The field “items” exceeds its limit of 30.'],
  [{ items: [{ ...SAMPLE.items[2], count: 11 }] }, 'The field “items.0.count” exceeds its limit of 10.'],
  [{ deadline: 'Friday' }, 'The field “deadline” is not part of the format.'],
  [{ items: [{ ...SAMPLE.items[2], weight: 2 }] }, 'The field “items.0.weight” is not part of the format.'],
  [{ seed: undefined }, 'The field “seed” is missing or invalid.'],
])('the error for an invalid assignment names the fault of its field (%#)', async (change, message) => {
  const folder = folderWith({ 'assignment.json': writeDocument({ ...SAMPLE, ...change }) });
  expect(await flotilla(['grade', join(folder, 'assignment.json'), folder])).toMatchObject({
    code: 2,
    errors: expect.stringContaining(message),
  });
});
