/** Checks the order of the figures' stops, and that stored progress still names the scenarios' scenes. */
import { describe, expect, test } from 'vitest';
import { readExpression, runLesson, runScenario } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { stagedRun, stopToResume } from '../../learn/figures/figure-stops.ts';
import { builtInSource } from '../../lesson/course-content.ts';
import { CHAPTER_STOPS } from './stops.ts';

const staged = (id, language = 'en') => stagedRun(id, runLesson(builtInSource(id), language, WITH_PROGRAMS).run, language, false);
const ascending = (numbers) => numbers.toSorted((a, b) => a - b);

test.each(Object.keys(CHAPTER_STOPS))('%s goes forwards through its run, with Chinese captions', (id) => {
  const { run, stops } = staged(id, 'zh');
  const frames = run.steps.map(({ frame }) => frame);
  const stored = stops.map(({ storedStep }) => storedStep);
  expect([frames, stored]).toEqual([ascending(frames), ascending(stored)]);
  expect(frames.at(-1)).toBeLessThanOrEqual(run.frames.length);
  for (const { note } of run.steps) expect(note).toMatch(/\p{Script=Han}/u);
});

test.each(['unreachable', 'flow-control'])('%s ends at the change from probe to replicate', (id) => {
  const { scenario, steps } = staged(id).run;
  const { frames } = runScenario(scenario, steps.at(-1).frame);
  const states = frames.map(({ nodes }) => nodes.flatMap(({ progress }) => progress).find((peer) => peer.id === 3)?.state);
  expect(steps.at(-1).frame).toBe(states.lastIndexOf('StateProbe') + 1);
  expect(states.at(-1)).toBe('StateReplicate');
});

test.each([
  ['one-connection', 'The follower times out', 'inflight(2, 3, "MsgHeartbeat") == 4'],
  ['two-connections', 'A heartbeat overtakes the snapshot', 'inflight(3, 2, "MsgHeartbeatResp") == 1 and inflight(2, 3, "MsgSnap") == 1'],
  ['flow-control', 'Two requests in the window', 'nodes[1].last == 3 and nodes[3].last == 1 and nodes[2].last == 2'],
  ['etcd-put', 'The request waits', 'nodes[1].last == 9 and nodes[3].last == 9 and nodes[3].commit == 8'],
  ['region-epochs', 'The write is refused', 'nodes[1].commit == 9'],
  ['region-asleep', 'Idle heartbeats', 'inflight(1, 0, "MsgHeartbeat") == 2'],
])('%s stops where the caption "%s" is true', (id, caption, claim) => {
  const { frames, steps } = staged(id).run;
  const { frame } = steps.find(({ name }) => name === caption);
  expect(readExpression(claim).holds(frames[frame])).toBe(true);
});

describe('progress that was stored as a scene of the scenario', () => {
  test.each([
    ['continues at that scene', 'inside-write', 3, 'The follower syncs, then replies'],
    ['continues at the first stop of that scene', 'inside-restart', 1, 'The WAL is replayed'],
    ['continues after a scene that the figure omits', 'log-repair', 2, 'Node 1 rejects a probe'],
    ['stays near the end if the figure ends earlier', 'one-connection', 5, 'The follower times out'],
  ])('%s', (_name, id, reached, caption) => {
    const { run, stops } = staged(id);
    expect(run.steps[stopToResume(stops, reached)].name).toBe(caption);
  });
});
