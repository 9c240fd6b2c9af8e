/** The picture of a scene shows what its headline names. */
import { expect, test } from 'vitest';
import { marksOf, stepAt } from '../../step/index.ts';
import { EN } from '../../text/en.ts';
import { ZH } from '../../text/zh.ts';
import { commandScenesOf } from '../range/command-scenes.ts';
import { DEMONSTRATIONS } from './demonstrations.testkit.ts';

function lastScene(run) {
  const scenes = commandScenesOf(run);
  return stepAt(run, scenes.stepOf(scenes.all().at(-1)));
}

test.each([
  ['snapshot-released', 3, '节点 3 已通过快照追上。'],
  ['old-request-released', 2, '节点 2'],
  ['catch-up-by-heartbeat', 1, '节点 1 已通过日志复制追上。'],
])('in %s, the halo is on node %i', (name, node, chinese) => {
  const step = lastScene(DEMONSTRATIONS[name]());
  expect(step.sentences(EN).headline.text).toMatch(new RegExp(`^Node ${node} `));
  expect(step.sentences(ZH).headline.text).toContain(chinese);
  expect(step.subject.nodes).toEqual([node]);
});

test('every discarded write is struck out', () => {
  const step = lastScene(DEMONSTRATIONS['two-writes-discarded']());
  expect(step.sentences(EN).headline.text).toContain('x=7 and x=9 were discarded');
  expect(marksOf(step.marks, 'lost').map(({ node, entries }) => [node, entries.length])).toEqual([
    [3, 2],
    [4, 2],
  ]);
});

test('a sentence names a discarded read in words', () => {
  const run = DEMONSTRATIONS['read-overwritten']();
  const headlinesIn = (text) => Array.from({ length: 35 }, (_, step) => stepAt(run, step, true).sentences(text).headline.text);
  expect(headlinesIn(EN)).toContain('The read of x is discarded.');
  expect(headlinesIn(ZH)).toContain('对 x 的读请求被丢弃。');
});
