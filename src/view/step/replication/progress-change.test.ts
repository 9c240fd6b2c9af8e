/** Step stops where a follower's progress changes, and says so. */
import { expect, test } from 'vitest';
import { PRESETS } from '#scenario';
import { nodeOf } from '#sim';
import { EN } from '../../text/en.ts';
import { presetRun } from '../presets.testkit.ts';
import { linesOf, stepAt, stopsOf } from '../step.ts';

function walk(id: string) {
  const { run: plain, last, stops: ordinary } = presetRun(id);
  const run = { ...plain, progressStops: () => plain.keyEvents().progress };
  const stops = [ordinary[0]];
  while (stops.at(-1) < last) stops.push(stopsOf(run).after(stops.at(-1)));
  return { run, stops, ordinary, added: stops.filter((stop) => !ordinary.includes(stop)) };
}

const storyOf = ({ run, stops }): readonly string[] =>
  stops
    .filter((stop) => run.progressStops().at(stop).length > 0)
    .map((stop) => `${stop} ${linesOf(stepAt({ ...run, scenes: [] }, stop).sentences(EN)).join(' | ')}`);

test('a follower that returns after a snapshot has each change told', () => {
  expect(storyOf(walk('follower-far-behind'))).toMatchInlineSnapshot(`
    [
      "186 The leader appends a=8 and sends it to all followers. | The window for node 3 is full. The entry is a client’s request, put a = 8. An entry is not committed until a majority has it.",
      "373 Node 2 sends node 3 a snapshot up to entry 12. | Node 3 goes from replicate to snapshot. Node 2 learns that node 3’s log has no matching entry 10. The leader has compacted the entries that the follower needs next.",
      "381 Node 3 goes from snapshot to probe. | Node 2 learns that its snapshot for node 3 arrived. The leader does not know for certain where their logs match, so it sends one request at a time.",
      "384 Node 3 goes from probe to replicate. | The leader learns that node 3 has c=10. The leader now knows where their logs match, so it sends new entries without waiting for replies.",
    ]
  `);
});

test('a full window is named', () => {
  expect(storyOf(walk('flow-control'))).toMatchInlineSnapshot(`
    [
      "37 The leader appends x=2 and sends it to all followers. | The window for node 3 is full. The entry is a client’s request, put x = 2. An entry is not committed until a majority has it. The link to node 3 is cut.",
      "56 Node 1 is told that node 3 is unreachable. | Node 3 goes from replicate to probe. The leader probes the follower until it replies.",
      "65 Node 1 receives a heartbeat reply from node 3. | Node 3 goes from probe to snapshot. The reply is from the leader’s current term, so node 3 is still its follower. Node 1 sends node 3 a snapshot up to entry 4.",
      "69 Node 3 goes from snapshot to probe. | Node 1 learns that its snapshot for node 3 arrived. The leader does not know for certain where their logs match, so it sends one request at a time.",
      "70 Node 3 goes from probe to replicate. | The leader learns that node 3 has entries up to 4. The leader now knows where their logs match, so it sends new entries without waiting for replies.",
    ]
  `);
});

test('the first probes of a new leader are routine', () => {
  expect(walk('calm-election').added).toEqual([]);
});

test.each(PRESETS.filter(({ id }) => /^(follower-far-behind|flow-control|learner|minority-partition)$/.test(id)))(
  'in $id, the other stops stay, Back retraces them all, and the frames bear out each change',
  ({ id }) => {
    const { run, stops, ordinary } = walk(id);
    expect(stops).toEqual(expect.arrayContaining(ordinary));
    expect(stops.slice(1).map((stop) => stopsOf(run).before(stop))).toEqual(stops.slice(0, -1));
    for (const stop of stops) {
      for (const { leader, follower, from, to } of run.progressStops().at(stop)) {
        const [before, after] = [stop - 1, stop].map((step) =>
          nodeOf(run.frame(step).nodes, leader).progress.find((peer) => peer.id === follower),
        );
        expect([before.state, after.state]).toEqual([from, to]);
        if (from === to) expect(after.inflight).toBe(run.setup().maxInflightMsgs);
      }
    }
  },
);
