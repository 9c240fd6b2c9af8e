import { expect, test } from 'vitest';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';
import { Evidence } from './evidence.testkit.ts';
import { problemsOfText } from './verify.testkit.ts';

const written = new SettlingRun({ voters: 3, firstTimeouts: [150, 290, 290] }, 1).wait(300_000).write('7');
const { to } = written.settle();

test.each([
  ['Node 1 led throughout, and x=7 is committed.', []],
  ['Node 2 led throughout, and x=7 is committed.', ['Untrue: Node 2 led throughout']],
  ['An acknowledged write is lost: x=7.', ['Untrue: An acknowledged write is lost: x=7']],
  ['x=7 was refused. Node 3 is down.', ['Untrue: x=7 was refused', 'Untrue: Node 3 is down']],
  ['Node 1 (term 1, transferred).', ['Untrue: Node 1 (term 1, transferred)']],
  ['No further campaign.', ['No check: No further campaign']],
])('after one write, “%s” has the problems %j', (text, problems) => {
  expect(problemsOfText(new Evidence(written.run, 0, to), text)).toEqual(problems);
});

const cut = new SettlingRun({ voters: 3, firstTimeouts: [150, 290, 290] }, 1).wait(300_000);
const cutAt = cut.world.head.number;
cut.give({ type: 'flush-latency', node: 1, micros: 400_000 }, { type: 'cut', from: 1, to: 2, both: false }).settle();

test.each([
  ['Node 2 timed out: its link from node 1 was cut', true],
  ['Node 2 heard nothing from node 1 for an election timeout', true],
  ['Node 3 timed out: its link from node 1 was cut', false],
  ['Node 2 timed out: the heartbeats from node 1 were lost', false],
  ['Node 2 timed out: node 1’s slow disk stalled its heartbeats', false],
  ['Node 1 stopped when an fsync failed', false],
  ['Node 3 campaigned, but its vote requests were dropped', false],
  ['With slow disks, a majority’s votes take at least 408 ms, but an election timeout is at most 300 ms', false],
  ['No node leads', false],
])('after a cut link and an idle slow disk, “%s” is %s', (text, isTrue) => {
  expect(problemsOfText(new Evidence(cut.run, cutAt, cut.world.head.number), `${text}.`)).toEqual(isTrue ? [] : [`Untrue: ${text}`]);
});
