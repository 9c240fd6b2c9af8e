import { expect, test } from 'vitest';
import { asStoredText, readLooseFile, withOmittedOptions } from '../index.ts';
import { printScenarioFile } from './print.ts';
import { readScenarioFile } from './read.ts';
import { runScenarioFile } from './run.ts';
import { branchVersus, readVersus } from './versus.ts';

const read = (...lines) => readScenarioFile(['scenario: test', ...lines, ''].join('\n'));
const scenarioOf = (...lines) => runScenarioFile(read(...lines).file).scenario;

test.each([
  ['preVote on; checkQuorum: on', [], { preVote: true, checkQuorum: true }],
  ['brokenRules', ['brokenRules: M01 M04'], { brokenRules: [] }],
  ['brokenRules', ['brokenRules: M23', 'leaseReads: on'], { brokenRules: [], leaseReads: false }],
  ['latency 20ms', ['voters: 3'], { latency: 20_000, voters: 3, ticksWaitForDisk: true }],
])('“%s” changes only what it names in %j', (text, options, expected) => {
  const first = scenarioOf('cluster:', ...options.map((option) => `  ${option}`));
  expect(readVersus(text, first).versus.cluster).toEqual({ ...first.cluster, ...expected });
});

test('a bare “change” restores the paper’s algorithm', () => {
  const { cluster } = read('cluster:', '  algorithm: paper', '  change: vote-twice').file;
  const { change: _, ...restored } = cluster;
  expect(readVersus('change', { seed: 1, cluster, acts: [] }).versus.cluster).toEqual(restored);
});

test.each([
  [['versus: preVote on', 'compare:', '  "a": voters 3'], 'versus-beside', 'compare'],
  [['versus: preVote on', 'steps:', '  when leader: measure elected = time'], 'versus-beside', 'measure'],
  [['versus: preVote on', 'recording: "v1/x"'], 'versus-beside', 'recording'],
  [['versus: preVote off'], 'versus-no-change', 'preVote off'],
  [['versus: prevot on'], 'unknown-option', 'prevot'],
  [['versus: without 0'], 'bad-number', '1-2000'],
  [['versus: run "v1/AAAA"'], 'versus-no-branch', ''],
  [['versus: preVote on', 'cluster:', '  algorithm: paper'], 'not-in-paper', 'preVote'],
  [['versus: preVote on', 'cluster:', '  voters: 10'], 'not-comparable', 'many-nodes'],
  [['versus: preVote on', 'cluster:', '  etcd: on'], 'not-comparable', 'etcd'],
])('%j is refused at its line', (lines, code, found) => {
  expect(read(...lines).problems).toContainEqual(expect.objectContaining({ line: 2, code, found }));
});

test.each([
  ['latency 20ms', 'crash 1', []],
  ['without 2', 'crash 1', ['To leave out the last command, write “versus: without 1”.']],
  ['without 1', 'crash 1', []],
  ['preVote on', 'add-machine', ['more nodes than a comparison can show']],
])('“%s” with the command “%s” fails at its line with %j', (versus, command, hints) => {
  const { file } = read(`versus: ${versus}`, 'cluster:', '  voters: 9', 'steps:', `  after 10ms: ${command}`);
  const failures = hints.map((hint) => ({ line: 2, ok: false, mistake: 'no-comparison', hint: { en: expect.stringContaining(hint) } }));
  expect(runScenarioFile(file)).toMatchObject({ expectations: failures, warnings: [] });
});

test('a printed file keeps a branch', async () => {
  const [first, branch] = [1, 2].map((node) => scenarioOf('steps:', `  after 10ms: crash ${node}`));
  const { file } = readScenarioFile(printScenarioFile({ scenario: first, versus: await branchVersus(branch) }));
  expect(readVersus(file.versus, runScenarioFile(file).scenario).versus).toEqual({ type: 'branch', scenario: branch });
});

test('a run with another seed is no branch', async () => {
  const first = scenarioOf();
  expect(readVersus(await branchVersus({ ...first, seed: 2 }), first).problem.code).toBe('versus-no-branch');
});

test.each([
  ['latency 20', '“latency: 20ms”'],
  ['preVote on; jitter: 5', '“jitter: 5ms”'],
])('“%s” fails at its line, because its time has no unit', (versus, corrected) => {
  const { expectations } = runScenarioFile(read(`versus: ${versus}`).file);
  expect(expectations).toMatchObject([{ line: 2, ok: false, hint: { en: expect.stringContaining(corrected) } }]);
});

const RAFTEXAMPLE = ['raftexample: on'];
const comparedText = (options, versus, step = 'wait 1ms') =>
  ['scenario: s', `versus: ${versus}`, 'cluster:', ...options.map((option) => `  ${option}`), 'steps:', `  ${step}`, ''].join('\n');

/** Returns `faithful` of both sides. */
function sidesOf(source, origin) {
  const { file } = readScenarioFile(source, origin);
  const second = readVersus(file.versus, { seed: 1, cluster: file.cluster, acts: [] }).versus.cluster;
  return [file.cluster, second].map(({ faithful = false }) => faithful);
}

test.each([
  [[], 'raftexample on', [false, true], [false, false]],
  [[], 'raftexample on; faithful off', [false, false], [false, false]],
  [['faithful: off'], 'raftexample on', [false, false], [false, false]],
  [RAFTEXAMPLE, 'raftexample off', [true, false], [false, false]],
  [RAFTEXAMPLE, 'asyncStorageWrites on;', [true, false], [false, false]],
  [RAFTEXAMPLE, 'preVote on', [true, true], [true, true]],
  [[...RAFTEXAMPLE, 'asyncStorageWrites: on'], 'asyncStorageWrites off', [false, true], [false, false]],
])('%j versus “%s” is faithful %j in a loose file, and %j in a stored text', (options, versus, loose, stored) => {
  const source = comparedText(options, versus);
  expect([sidesOf(source, 'loose'), sidesOf(source, 'stored')]).toEqual([loose, stored]);
  expect(sidesOf(asStoredText(source), 'stored')).toEqual(loose);
  expect(sidesOf(withOmittedOptions(source, 'real'), 'stored')).toEqual(loose);
});

test('a file with step numbers keeps both runs, and does not fail', () => {
  const source = comparedText([], 'raftexample on', 'step 5: crash 1');
  expect(sidesOf(source, 'loose')).toEqual([false, false]);
  expect(runScenarioFile(readScenarioFile(source, 'loose').file).expectations).toEqual([]);
});

test('a loose file that can be read only with the earlier defaults says so', () => {
  const { problems } = readLooseFile(comparedText(RAFTEXAMPLE, 'faithful on'));
  expect(problems).toMatchObject([{ code: 'versus-no-change', advice: { text: { en: expect.stringContaining('add “faithful: off”') } } }]);
});
