/** At every scene of every preset, each message in flight has a place of its own on the ring, and every tally is true. */
import { expect, test } from 'vitest';
import { PRESETS, readScenarioFile } from '#scenario';
import { decides, entryAt, regionFrame } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { playedPreset } from '#testkit/scenario/played-preset';
import { majorityOf } from '#view/frame';
import { FOCUS_ABOVE, flightTrip, lookSize, messageContent, nodeSpace, ringLayout, Traffic, travellerOf } from '#view/stage';
import { EN } from '#view/text';
import { collisions, STAGES } from '../../src/view/stage/stages.testkit.ts';

const FILES = PRESETS.map(({ id, text }) => [id, readScenarioFile(text).file]);

function framesOf(id) {
  const { scenario, last } = playedPreset(id);
  return playedOnce(scenario, last.number).frames;
}

// Larger clusters draw their messages as dots or bands.
test.each(FILES.filter(([, { cluster }]) => cluster.voters <= FOCUS_ABOVE))('%s: no message touches a node or another message', (id) => {
  const frames = framesOf(id);
  for (const scene of playedPreset(id).steps) {
    const { flights, nodes, time } = regionFrame(frames[scene.frame], scene.region ?? 1);
    for (const [width, height] of STAGES) {
      const layout = ringLayout(nodes.length, width, height);
      const trips = flights.map((flight) =>
        flightTrip(layout, flight, { isOwn: true, content: messageContent(flight.message, undefined, EN) }),
      );
      const traffic = new Traffic();
      const overflow = traffic.update(
        nodeSpace(layout),
        trips.map((trip) => travellerOf(trip, trip.poseAt(time, false).part)),
        'paused',
      );
      // Only this scenario has so many equal messages in a lane that some are counted instead of drawn.
      const isCounted = (key) => id === 'snapshot-loop' && traffic.poseOf(key).isCrowded;
      const areas = trips
        .filter(({ key }) => traffic.poseOf(key) && !isCounted(key))
        .map((trip) => ({ ...traffic.poseOf(trip.key), ...lookSize(trip, traffic.poseOf(trip.key).look) }));
      expect(areas.length + (overflow?.count ?? 0)).toBe(flights.length);
      expect(collisions(layout, areas), `${scene.name} on ${width} by ${height}`).toEqual([]);
    }
  }
});

const COUNTED = ['log-replication', 'split-vote', 'joint-consensus', 'minority-partition', 'figure-7', 'figure-8', 'paper-figure-8'];

test.each(FILES.filter(([id]) => COUNTED.includes(id) || /learner/.test(id)))(
  '%s: a tally is full exactly when its node wins or commits',
  (id, file) => {
    const frames = framesOf(id);
    const { brokenRules } = file.cluster;
    for (const frame of frames.slice(1)) {
      const previous = frames[frame.number - 1];
      for (const node of frame.nodes) {
        const before = previous.nodes[node.id - 1];
        const majority = majorityOf(frame, previous, node, brokenRules);
        const hasCommitted = before?.state === 'StateLeader' && node.commit > before.commit;
        const hasDecided = node.state === 'StateLeader' && (before?.state === 'StateCandidate' || hasCommitted);
        expect(majority !== undefined && decides(majority.halves), `node ${node.id} in frame ${frame.number}`).toBe(hasDecided);
        if (majority?.of !== 'copies' || hasCommitted) continue;
        expect(entryAt(node.log, majority.index).term).toBe(node.term);
        expect(majority.halves[0].have.includes(node.id) && node.stable < majority.index).toBe(false);
      }
    }
  },
);
