import { expect, test } from 'vitest';
import { presetScenario } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { channelArrows } from '../view/index.ts';
import { openInside } from './inside.testkit.ts';

async function lineAt(preset, step, substep, part) {
  const { substepsAt } = await openInside(presetScenario(preset, undefined, WITH_PROGRAMS), step);
  return substepsAt(step)
    [substep - 1].lines()
    .find((line) => line.includes(part));
}

test('a snapshot in the core leaves the disk as it was', async () => {
  expect(await lineAt('inside-snapshot', 95, 2, '(WAL)')).toMatch(/entry 1\b/);
});

test('earlier heartbeats are not drawn while a write is handled', async () => {
  expect(await lineAt('inside-write', 29, 2, '(rafthttp)')).toBeUndefined();
});

test('the entries of StartNode are committed at once', async () => {
  expect(await lineAt('inside-start', 3, 1, '(raft)')).toContain('commit 3');
});

test.each([
  [95, 1, false],
  [95, 2, true],
  [95, 6, true],
  [96, 3, true],
  [96, 4, false],
])('a received snapshot is in unstable until Advance: step %i, substep %i', async (step, substep, isThere) => {
  expect((await lineAt('inside-snapshot', step, substep, '(unstable)')).includes('snapshot')).toBe(isThere);
});

test.each([
  ['inside-election', 5, 2, 'votes: – (0 of 3)'],
  ['inside-election', 5, 3, 'votes: 1 (1 of 3)'],
  ['inside-election', 10, 2, 'votes: 1, 2 (2 of 3)'],
  ['inside-snapshot', 94, 1, 'voters'],
  ['inside-snapshot', 94, 2, '→ Snapshot'],
  ['inside-snapshot', 97, 2, 'node 3: Snapshot → Probe'],
  ['inside-start', 152, 1, 'voters: 1, 2, 3'],
  ['inside-start', 3, 1, 'voters: 1, 2, 3'],
  ['inside-write', 30, 1, 'acks of entry 2: – (0 of 3)'],
  ['inside-write', 30, 2, 'acks of entry 2: 3 (1 of 3)'],
  ['inside-write', 39, 2, 'acks of entry 2: 1, 3 (2 of 3)'],
  ['inside-membership', 35, 1, 'voters: 1, 2, 3.'],
  ['inside-membership', 41, 4, '(2 of 3)'],
  ['inside-membership', 41, 5, 'voters: 1, 2, 3, 4.'],
])('the core of %s counts at step %i, substep %i: %s', async (preset, step, substep, count) => {
  expect(await lineAt(preset, step, substep, '(raft)')).toContain(count);
});

test('a membership change is named in the request and in its entry', async () => {
  expect(await lineAt('inside-membership', 35, 1, 'Client API')).toContain('add 4');
  expect(await lineAt('inside-membership', 41, 3, '(raftNode)')).toContain('2: add 4');
});

test('a request is ticked off by its response', async () => {
  expect(await lineAt('inside-write', 39, 5, 'Client API')).not.toContain('✓');
  expect(await lineAt('inside-write', 39, 6, 'Client API')).toContain('✓');
});

test('an isolated node shows its cut links', async () => {
  expect(await lineAt('raftexample', 69, 1, 'Cut links')).toBe('Cut links: 1 → 2; 1 → 3; 2 → 1; 3 → 1.');
});

test('no earlier message is drawn in the place of one that the Ready holds back', async () => {
  expect(await lineAt('inside-write', 44, 3, '(rafthttp)')).toBeUndefined();
  expect(await lineAt('inside-write', 44, 4, '(rafthttp)')).toContain('MsgAppResp 1 → 3');
});

test('a log that ends to the left of the picture says where, until a snapshot replaces it', async () => {
  const { substepsAt } = await openInside(presetScenario('inside-snapshot', undefined), 95);
  expect(substepsAt(95).map(({ scene }) => scene(390).outOfSight[0]?.last)).toEqual([1, 1, 1, 1, undefined, undefined]);
});

test('the core’s state is marked in the substep in which it votes', async () => {
  const { substepsAt } = await openInside(presetScenario('inside-election', undefined), 6);
  expect(substepsAt(6).map(({ scene }) => scene().isStateNew)).toEqual([false, true, false, false, false]);
});

test('of two replies under way, only the one that arrives is drawn', async () => {
  expect(await lineAt('inside-election', 10, 1, '(rafthttp)')).toBe('Transport (rafthttp): MsgVoteResp 2 → 1 (stream).');
});

test('the write of a received snapshot is not explained as that of a vote', async () => {
  const { substepsAt } = await openInside(presetScenario('inside-snapshot', undefined), 95);
  expect(substepsAt(95)[4].sentence().what).toBe('A snapshot up to entry 8 is written.');
});

test.each([
  ['inside-write', 29, ['Propose', 'ConfChange', 'apply'], 'Client API: '],
  ['raftexample', 21, ['Propose', 'ConfChange', 'apply'], 'Client API: '],
  ['raftexample-curl', 21, ['proposeC', 'confChangeC', 'commitC'], '(httpKVAPI)'],
  ['inside-start', 152, ['Propose', 'applyc', 'propc'], '(mvcc)'],
])('a node of %s bears only its own program’s names', async (preset, step, channels, part) => {
  const { substepsAt } = await openInside(presetScenario(preset, undefined, WITH_PROGRAMS), step);
  const [{ scene, contents, lines }] = substepsAt(step);
  const names = channelArrows(scene().places, contents.program, contents.channels).map(({ name }) => name);
  expect(names.slice(0, 3)).toEqual(channels);
  expect(lines().join('\n')).toContain(part);
});

test('in the etcd server, a put is proposed from the API and does not pass the store', async () => {
  const { substepsAt } = await openInside(presetScenario('etcd-put', undefined, WITH_PROGRAMS), 186);
  const { scene, contents } = substepsAt(186).find((substep) => substep.contents.channels.includes('Propose'));
  const { places, arrows } = scene();
  const { from } = channelArrows(places, contents.program, contents.channels).find(({ name }) => name === 'Propose');
  expect(from.x).toBeLessThanOrEqual(places.stations.api.x + places.stations.api.width);
  expect(arrows).toEqual([]);
});

test.each([
  [3, 'The node starts with nothing stored.', 0],
  [152, 'The node starts from its disk.', 1],
])('only a restart reads the WAL: step %i', async (step, what, arrows) => {
  const { substepsAt } = await openInside(presetScenario('inside-start', undefined, WITH_PROGRAMS), step);
  const [{ sentence, scene }] = substepsAt(step);
  expect([sentence().what, scene().arrows.length]).toEqual([what, arrows]);
});

test.each([
  [4, 1, undefined],
  [4, 2, 'Waiting at propc: x=1.'],
  [12, 2, 'Waiting at propc: x=1.'],
  [12, 3, undefined],
])('a proposal is drawn at propc while it waits: step %i, substep %i', async (step, substep, line) => {
  expect(await lineAt('inside-raftexample', step, substep, 'Waiting at propc')).toBe(line);
});

test('a request behind a held proposal waits at proposeC', async () => {
  expect(await lineAt('inside-raftexample', 5, 2, 'Waiting at proposeC')).toContain('y=2');
});

test('a removed raftexample leaves its last Ready without Advance', async () => {
  expect(await lineAt('inside-raftexample', 68, 1, '(raftNode)')).toContain('Advance() (not done)');
});

test('a member that nobody can dial lacks only its outgoing streams', async () => {
  expect(await lineAt('etcd-pipeline', 226, 1, '(rafthttp)')).toContain('MsgHeartbeat 2 → 3 (stream)');
  expect(await lineAt('etcd-pipeline', 226, 1, 'No stream')).toBe('No stream: 3 → 1; 3 → 2.');
  expect(await lineAt('etcd-pipeline', 283, 1, '(rafthttp)')).toContain('MsgProp 3 → 2 (pipeline)');
  expect(await lineAt('etcd-pipeline', 283, 1, 'No stream')).toBe('No stream: 3 → 2.');
});
