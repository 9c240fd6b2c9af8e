import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { fileProblemText } from '#view/export';
import { EN } from '#view/text';
import type { FileProblem } from '../file/problem.ts';
import { FILE_LIMIT } from '../file/read.ts';
import { fileWith } from '../file/steps.testkit.ts';
import { StepContext } from './context.ts';
import { ACTION_EXAMPLES, COMMAND_EXAMPLES, CONDITION_EXAMPLES } from './examples.ts';
import { readWithAdvice } from './read-with-advice.ts';

function problemsOf(source: string): readonly FileProblem[] {
  const read = readWithAdvice(source);
  return read.ok ? [] : read.problems;
}

test.each([
  ['Write a value', 'put x = 1 at leader'],
  ['write Name = Bob to node 2', 'put Name = Bob at 2'],
  ['put x = 1 at all', 'put x = 1 at leader'],
  ['put k = 1 at 1; Read the value', 'get k at leader'],
  ['Steady writes', 'write-every 100ms'],
  ['Crash the leader', 'crash leader'],
  ['Crash a follower', 'crash follower'],
  ['crash node 1', 'crash 1'],
  ['crash two followers', 'crash follower(2); crash follower'],
  ['crash boss', 'let boss = leader; crash boss'],
  ['crash old; crash 4; restart all', 'restart old; restart 4'],
  ['pause leader for 2 seconds', 'let chosen = leader; pause chosen; after 2s: resume chosen'],
  ['Time out 1', 'campaign 1'],
  ['time out follower 2', 'campaign follower(2)'],
  ['manual on; Time out 1', 'timeout 1'],
  ['manual on; Heartbeat', 'timeout leader'],
  ['manual on; Deliver all', 'deliver-all'],
  ['Timed', 'manual off'],
  ['transfer old to f', 'transfer-leader old to f'],
  ['Take a snapshot', 'snapshot leader'],
  ['Isolate the leader', 'isolate leader'],
  ['Reconnect old', 'heal'],
  ['Leader in the minority', 'partition leader follower | rest'],
  ['partition 1, 2 from 3, 4, 5', 'partition 1 2 | 3 4 5'],
  ['partition old, f', 'partition old f | rest'],
  ['Cut 1 → 2', 'cut 1 -> 2'],
  ['link 1 <-> 2 loss 10%', 'link 1 <-> 2 loss 100'],
  ['drop AppendEntries to f', 'drop AppendEntries leader -> f'],
  ['drop all heartbeats from old to f', 'filter old -> f drop Heartbeat'],
  ['Add a node', 'add-machine; conf-change at leader add 6'],
  ['add-machine; add node 6 as a learner', 'conf-change at leader learner 6'],
  ['remove f from the cluster', 'conf-change at leader remove f'],
  ['No violation', 'expect safe'],
  ['whne leader: crahs odl', 'when leader: crash old'],
  ['when established kill the leader', 'when established: crash leader'],
  ['wait until new leader', 'when established not old: wait'],
  ['expect x = 1 on all', 'expect value x = 1 on all'],
  ['expect not value x = 1 on old for 1s', 'expect value x = nothing on old for 1s'],
  ['expect leader and committed 2', 'expect leader; expect committed 2'],
  ['expect node 1 is up', 'expect nodes[1].up'],
  ['expect node old is not leader', 'expect nodes[old].role != "leader"'],
  ['expect old is follower in 2 seconds', 'expect node old is follower within 2s'],
  ['get k at f; expect read returns 2 within 1s', 'expect value k = 2 on f within 1s'],
  ['get x at old; expect get x pending for 1s', 'expect pendingCalls > 0 for 1s'],
  ['expect not answered', 'expect pendingCalls > 0'],
  ['expect put x = 1 not acknowledged', 'expect pendingCalls > 0'],
  ['put x = 1 at 1; put x = 2 at 2; get x at 2; expect write x = 2 succeeds', 'expect answered 2'],
  [
    'expect nodes[follower].last == nodes[follower(2)].last',
    'let peer1 = follower; let peer2 = follower(2); expect nodes[peer1].last == nodes[peer2].last',
  ],
  ['expect term = 2', 'expect term == 2'],
  ['scene A new Leader: It Works', 'scene "A new Leader": It Works'],
  ['let g = the leader; crash g', 'let g = leader'],
])('"%s" suggests "%s"', (steps, meant) => {
  expect(problemsOf(fileWith(steps))).toMatchObject([{ advice: { lines: meant.split('; '), isExample: false } }]);
});

test.each([
  ['drop Foo old -> f', '“drop AppendEntries old -> f”. The message types are'],
  ['expect safe for 1s please', '“please” is not expected here.'],
  ['expect banana', '“value x = 1 on all”, “node 2 is follower”'],
  ['expect node 1 is happy', 'learner / off / down / stopped”'],
  ['expect committed soon', '1 or more.'],
  ['heal\ncrash 1', 'must be indented'],
])('the error for %j says "%s"', (steps, part) => {
  expect(fileProblemText(EN, problemsOf(fileWith(steps))[0])).toContain(part);
});

test('advice keeps the variants and parameters of an experiment', () => {
  const steps = fileWith('only "A": after $pause: crash the leader; measure t = time');
  const [problem] = problemsOf(`${steps}compare:\n  "A": $pause = 5ms\n  "B": voters 3\n`);
  expect(problem.advice?.lines).toEqual(['only "A": after $pause: crash leader']);
});

const VALID_LINES = [
  ...Object.values(COMMAND_EXAMPLES).flatMap((command) => [command, `after 20ms: ${command}`]),
  ...Object.values(CONDITION_EXAMPLES).flatMap((condition) => [`expect ${condition} for 1s`, `when ${condition}: restart f`]),
  ...(['scene', 'let', 'wait', 'fail', 'point', 'expect'] as const).map((word) => ACTION_EXAMPLES[word]),
];
const STRAY_WORDS = ['the', 'node', 'all', 'and', 'not', 'to', ',', '=', ':', '"', '0', '7', 'boss', 'old', '(', '$1', 'constructor'];

test('every damaged line gets advice, and the file is valid once that advice is followed', async () => {
  let refused = 0;
  const damage = fc.tuple(fc.nat(), fc.nat(4), fc.constantFrom(...STRAY_WORDS));
  const damaged = fc.tuple(fc.constantFrom(...VALID_LINES), fc.array(damage, { minLength: 1, maxLength: 3 })).map(([line, edits]) => {
    const words = line.split(' ');
    for (const [position, kind, stray] of edits) {
      const at = position % words.length;
      words[at] = ['', stray, `${stray} ${words[at]}`, words[at].slice(0, -1), words[at].replace(/(.)(.)$/, '$2$1')][kind];
    }
    return words.join(' ');
  });
  const property = fc.property(fc.noBias(damaged), (line) => {
    for (const { advice } of problemsOf(fileWith(line))) {
      refused += 1;
      expect(advice?.text.zh).toContain(advice?.lines[0] ?? expect.unreachable());
      expect(advice?.text.en).not.toMatch(/undefined|NaN/);
      for (const lines of [advice.lines, advice.otherLines ?? advice.lines]) expect(problemsOf(fileWith(lines.join('; ')))).toEqual([]);
    }
  });
  await fc.assert(property, { seed: Number(process.env.FLOTILLA_SEED ?? 1), numRuns: Number(process.env.FUZZ_RUNS ?? 400) });
  expect(refused).toBeGreaterThan(300);
}, 600_000);

test('the largest file with an error in every line takes a bounded number of checks', () => {
  const probe = vi.spyOn(StepContext.prototype, 'problemIn');
  onTestFinished(() => probe.mockRestore());
  const source = fileWith('heal').padEnd(FILE_LIMIT, '  when x is y and z: crash the leader, then explode\n');
  expect(problemsOf(source)).toHaveLength(50);
  expect(probe.mock.calls.length).toBeLessThan(50 * 80);
});
