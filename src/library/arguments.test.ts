import { expect, test } from 'vitest';
import { MemoryStorage, RawNode } from './raft.ts';
import { describeProblem, readScenarioFile, runExperiment, runScenario, runScenarioFile, scenarioLink } from './scenario.ts';
import { Cluster } from './sim.ts';

const read = readScenarioFile('scenario: s\nsteps:\n  when agreed: restart 2\n  expect term 9');

test.each([
  [{ type: 'cut', from: 1, to: 2 }, '"both" is missing'],
  [{ type: 'crash', node: '1' }, '"node" is invalid'],
  [{ type: 'isolate', node: 1 }, '"type" is invalid'],
  [{ type: 'heal-all', node: 1 }, '"node" is unknown'],
  [{ type: 'request', node: 1, op: { type: 'put', key: 'x', value: 1 } }, '"op.value" is invalid'],
  ['crash 1', 'is an object'],
])('the command %j is refused because %s', (command, reason) => {
  expect(() => new Cluster().act(command as never)).toThrow(reason);
});

test('a wrong argument is named, with what to pass instead', async () => {
  expect(() => runScenarioFile(read as never)).toThrow('pass read.file');
  expect(() => runExperiment('scenario: s' as never)).toThrow('"file" of runExperiment');
  expect(() => runScenario(new Cluster() as never)).toThrow('cluster.toScenario()');
  await expect(scenarioLink(read as never)).rejects.toThrow('"scenario" of scenarioLink');
  expect(() => describeProblem([] as never)).toThrow('one item of read.problems');
  expect(() => new Cluster().runUntil(true as never)).toThrow('"condition"');
  const config = { id: 1, electionTick: 10, heartbeatTick: 1, storage: new MemoryStorage(), random: () => 0 };
  expect(() => new RawNode(config as never)).toThrow('config.report is missing');
});

test('warnings and failed expectations can be described', () => {
  const { warnings, expectations } = runScenarioFile(read.ok ? read.file : expect.unreachable());
  expect([...warnings, ...expectations].map(describeProblem)).toEqual([
    'line 3: Nothing happens: the node is up. The command went to node 2.',
    expect.stringMatching(/^line 4: Failed .* the term is 1/),
  ]);
});
