import { expect, test } from 'vitest';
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
  ['without 2', 'crash 1', ['versus-no-command']],
  ['without 1', 'crash 1', []],
  ['preVote on', 'add-machine', ['versus-many-nodes']],
])('“%s” with the command “%s” has the warnings %j at its line', (versus, command, reasons) => {
  const { file } = read(`versus: ${versus}`, 'cluster:', '  voters: 9', 'steps:', `  after 10ms: ${command}`);
  expect(runScenarioFile(file).warnings).toEqual(reasons.map((reason) => ({ line: 2, frame: 0, reason })));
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
