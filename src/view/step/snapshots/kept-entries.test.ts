import { expect, test } from 'vitest';
import { commandScenesOf } from '../../narrator/range/command-scenes.ts';
import { sceneRows } from '../../narrator/scene-rows.ts';
import { crash, demonstrate, restart, snapshot, write } from '../../narrator/tests/demonstrations.testkit.ts';
import { EN } from '../../text/en.ts';
import { ZH } from '../../text/zh.ts';
import { stepAt } from '../step.ts';

const writes = (count) => Array.from({ length: count }, (_, value) => write(value));

/** Returns the reasons of the last snapshot command and of the last scene. */
function reasonsOf(run, text = EN) {
  const scenes = commandScenesOf(run).all();
  const { frame } = scenes.flatMap(({ commands }) => commands).findLast(({ command }) => command.type === 'snapshot');
  const { result } = sceneRows(run, scenes, run.ownCommands.head(), text).at(-1);
  return [stepAt(run, frame).sentences(text).reason.text, result.reason];
}

const missWrites = (count, options = {}) => demonstrate(options, crash(1), writes(count), snapshot(3), restart(1));

test('a follower that lacks five entries gets no snapshot, and both the command and the scene say why', () => {
  expect(reasonsOf(missWrites(5))).toEqual([
    'The snapshot covers all entries up to 6. The log keeps the last 5 of them, so only a follower that lacks more than 5 needs the snapshot.',
    'Node 3 sent no snapshot, because its log keeps the last 5 of the entries that the snapshot covers.',
  ]);
  expect(reasonsOf(missWrites(5), ZH)).toEqual([expect.stringContaining('最后 5 条'), expect.stringContaining('没有发送快照')]);
});

test('a follower that lacks six entries gets the snapshot, as the command has said', () => {
  expect(reasonsOf(missWrites(6))).toEqual([
    expect.stringContaining('lacks more than 5 needs'),
    expect.stringMatching(/^A leader sends a snapshot when/),
  ]);
});

test.each([
  ['a snapshot of fewer entries than the log may keep', 2, {}, 'keeps up to 5 of'],
  ['the cluster’s own number', 2, { catchUpEntries: 2 }, 'keeps the last 2 of'],
  ['a single entry', 1, { catchUpEntries: 1 }, 'keeps the last one of'],
])('both sentences are true of %s', (_, count, options, words) => {
  expect(reasonsOf(missWrites(count, options))).toEqual([expect.stringContaining(words), expect.stringContaining(words)]);
});

test('a snapshot that covers no missing entry is not mentioned at the catch-up', () => {
  const run = demonstrate({}, write(7), snapshot(3), crash(1), write(8), restart(1));
  expect(reasonsOf(run)[1]).toBeUndefined();
});

test('a log that keeps nothing says only how far it is compacted', () => {
  expect(reasonsOf(missWrites(2, { catchUpEntries: 0 }))[0]).toMatch(/the log is compacted up to entry 3\.$/);
});

test('while compaction pauses, the log keeps more than the cluster’s number, which is therefore not named', () => {
  const firstSnapshot = [crash(1), writes(6), snapshot(3), restart(1)];
  const run = demonstrate({ compactionPause: 30_000 }, ...firstSnapshot, crash(1), writes(3), snapshot(3), restart(1));
  expect(reasonsOf(run)).toEqual([expect.stringMatching(/the log is compacted up to entry 2\.$/), undefined]);
});

test('a log that began at a restart keeps fewer entries than the cluster’s number', () => {
  const run = demonstrate({}, writes(6), snapshot(1), crash(1), restart(1), writes(2), snapshot(1));
  expect(reasonsOf(run)[0]).toContain('keeps the last 2 of them, so only a follower that lacks more than 2 needs');
});
