import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { presetSource, readScenarioFile, runScenarioFile } from '#scenario';
import { DAMAGE_PLACES, nodeOf } from '#sim';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession } from '#testkit/session/session';
import { lastEntries, survivingLog } from '../core/survivors.ts';
import { entryOf, slotsOf } from '../view/slots.ts';
import { diskHistory } from './history.ts';

function historyOf(session, node) {
  const history = diskHistory(session, node);
  const readingAt = (frame = session.store.getState().cursor) => history(frame) ?? readingAt(frame);
  return readingAt;
}

async function open(file) {
  const { scenario, frames, beats } = runScenarioFile(file, WITH_PROGRAMS);
  const { session } = await openTestSession();
  await session.openScenario(scenario, frames.length - 1);
  return { session, beats };
}

const ids = (entries) => entries.map(({ term, index, data }) => `${index}/${term} ${data ?? ''}`);

function claimed({ survivors }, region = 1) {
  if (survivors.failure !== undefined) return survivors.failure;
  const log = survivingLog(survivors, region);
  return { ...log.state, snapshot: log.snapshot.index, entries: ids(lastEntries(log, Number.POSITIVE_INFINITY)) };
}

const node = 1;
const crash = (keep = 0, tornBytes = 0) => ({ type: 'crash', node, survive: { keep, tornBytes } });
const RESTART = { type: 'restart', node };
const anyNode = fc.integer({ min: 1, max: 3 });
const COMMANDS = fc.oneof(
  {
    weight: 14,
    arbitrary: fc
      .tuple(anyNode, fc.nat(99))
      .map(([at, value]) => [{ type: 'request', node: at, op: { type: 'put', key: 'x', value: `${value}` } }]),
  },
  { weight: 3, arbitrary: fc.tuple(fc.nat(4), fc.nat(40)).map(([keep, torn]) => [crash(keep, torn), RESTART]) },
  anyNode.map((at) => [{ type: 'campaign', node: at }]),
  fc.constantFrom('cut', 'heal').map((type) => [2, 3].map((to) => ({ type, from: node, to, both: true }))),
  fc.boolean().map((on) => [{ type: 'lying-disk', node, on }]),
  fc.constantFrom(
    [{ type: 'fail-flush', node }],
    [{ type: 'disk-capacity', node, bytes: 0 }],
    [{ type: 'flush-latency', node, micros: 30_000 }],
  ),
  fc.tuple(fc.constantFrom(...DAMAGE_PLACES), fc.nat(500)).map(([where, bit]) => [crash(), { type: 'damage', node, where, bit }, RESTART]),
  fc.integer({ min: 1, max: 6 }).map((records) => [crash(), { type: 'stale-disk', node, records }, RESTART]),
);
const CLUSTER = fc.tuple(
  fc.constantFrom('snapshotEvery: 0', 'snapshotEvery: 2', 'snapshotEvery: 5'),
  fc.constantFrom('asyncStorageWrites: off', 'asyncStorageWrites: on', 'brokenRules: M37', 'brokenRules: M39'),
);

test('what the view says survives is what a restart recovers after a crash that keeps nothing unsynced', async () => {
  const seen = new Set();
  const steps = fc.array(fc.tuple(COMMANDS, fc.nat(16)), { minLength: 10, maxLength: 40, size: 'max' });
  const property = fc.property(CLUSTER, fc.integer({ min: 1, max: 999 }), steps, async (options, seed, steps) => {
    const cluster = ['voters: 3', 'segmentBytes: 1024', 'catchUpEntries: 0', ...options].join('\n  ');
    const { session } = await open(
      readScenarioFile(`scenario: Faults\nseed: ${seed}\ncluster:\n  ${cluster}\nsteps:\n  expect agreed within 5s\n`).file,
    );
    const readingAt = historyOf(session, node);
    const shown = () => nodeOf(session.frame(session.store.getState().cursor).nodes, node);
    let { head } = session.store.getState();
    const acts = [];
    for (const [commands, events] of steps) {
      acts.push(...commands.map((command, i) => ({ after: head + i, command })));
      head += commands.length + events;
    }
    await session.openScenario({ ...session.scenario(), acts }, head);
    for (const part of [1, 0.8, 0.6, 0.4]) {
      session.seek(Math.floor(head * part));
      const reading = readingAt();
      await session.act(crash());
      await session.act({ type: 'disk-capacity', node, bytes: 2 ** 30 });
      const { durable, log } = shown();
      await session.act(RESTART);
      const recovered = session.frame(session.store.getState().cursor).facts.find(({ type }) => type === 'Recovered');
      if (recovered === undefined) expect(claimed(reading)).toEqual(shown().failure);
      else {
        const { term, vote, snapshot, last } = recovered;
        const entries = ids(log.buffer.slice(0, log.length));
        expect(claimed(reading)).toEqual({ term, vote, commit: durable.commit, snapshot: snapshot.index, entries });
        expect(snapshot.index + entries.length).toBe(last.index);
      }
      for (const { status } of slotsOf(reading, 200)) seen.add(status);
    }
    session.dispose();
  });
  await fc.assert(property, { numRuns: Number(process.env.FUZZ_RUNS ?? sampleSize(40, 20)) });
  expect([...seen]).toEqual(expect.arrayContaining(['synced', 'unsynced', 'damaged']));
});

const marks = (reading) =>
  slotsOf(reading, 40)
    .filter(({ status }) => status !== 'synced')
    .map(({ record, status }) => `${entryOf(record)?.index ?? record.content.type} ${status}`)
    .join(', ');

test('the scenes of the disk scenarios mark the records that their notes describe', async () => {
  const lines = [];
  const flips = ['bit', 'header', 'tail', 'snapshot'].map((place) => `flipped-${place}`);
  for (const id of [
    'torn-entry',
    'torn-record',
    'lucky-crash',
    ...flips,
    'cut-at-damage',
    'snapshot-not-synced',
    'failed-flush',
    'lying-disk',
    'stale-disk',
  ]) {
    const { session, beats } = await open(presetSource(id).file());
    for (const { name, frame, view } of beats.filter(({ view }) => view?.name === 'disk')) {
      const reading = historyOf(session, view.target)(frame);
      const files = reading.snapshots.map(({ index, state }) => `snapshot ${index} ${state}`);
      lines.push([`${id}, ${name}`, marks(reading), ...files, reading.survivors.failure?.kind].filter(Boolean).join(' | '));
    }
    session.dispose();
  }
  expect(lines).toMatchInlineSnapshot(`
    [
      "torn-entry, A write | state unsynced, 5 unsynced",
      "torn-entry, A power failure | state kept, 5 torn",
      "torn-entry, The record is truncated | state kept, 5 cut",
      "torn-entry, Replicated again",
      "torn-record, A write | state unsynced",
      "torn-record, A power failure | state torn",
      "torn-record, The record is truncated | state cut",
      "torn-record, Replicated again",
      "lucky-crash, A write | state unsynced, 5 unsynced",
      "lucky-crash, A power failure | state kept, 5 kept",
      "lucky-crash, An unacknowledged entry | state kept, 5 kept",
      "flipped-bit, A follower crashes | state lost",
      "flipped-bit, One bit flips | 2 damaged | crc-mismatch",
      "flipped-bit, The node refuses to start | 2 damaged | crc-mismatch",
      "flipped-header, A follower crashes | state lost",
      "flipped-header, One bit flips | crc damaged | not-as-written",
      "flipped-header, The node refuses to start | crc damaged | not-as-written",
      "flipped-tail, A follower crashes | state lost",
      "flipped-tail, One bit flips | 4 damaged | bad-record",
      "flipped-tail, The node refuses to start | 4 damaged | bad-record",
      "flipped-snapshot, A follower crashes | snapshot 2 synced | snapshot 4 synced",
      "flipped-snapshot, One bit flips | snapshot 2 synced | snapshot 4 damaged",
      "flipped-snapshot, The snapshot is skipped | snapshot unsynced | snapshot 2 synced | snapshot 4 unsynced | snapshot 4 skipped",
      "cut-at-damage, One bit flips | state damaged",
      "cut-at-damage, The log is truncated | state cut, 1 cut, state cut, 2 cut",
      "snapshot-not-synced, A power failure | state kept, snapshot lost, state lost | snapshot 3 synced",
      "snapshot-not-synced, The snapshot is ignored | state kept, snapshot lost, state lost | snapshot 3 synced",
      "failed-flush, The next fsync will fail | state unsynced",
      "failed-flush, The node stops | state lost, 5 lost",
      "failed-flush, The node restarts",
      "lying-disk, An fsync that persists nothing | state unsynced",
      "lying-disk, Committed | state reported, 5 reported",
      "lying-disk, The entry is lost | state lost, 5 lost, state lost",
      "stale-disk, Committed",
      "stale-disk, Restored from a backup | state missing, 4 missing, state missing, 5 missing",
    ]
  `);
});

test('an entry is struck out from the step at which it is overwritten', async () => {
  const { session } = await open(presetSource('minority-partition').file());
  const { head } = session.store.getState();
  const conflict = Array.from({ length: head }, (_, i) => session.frame(i)).find(({ facts }) =>
    facts.some(({ type }) => type === 'ConflictFound'),
  );
  const readingAt = historyOf(session, conflict.event.node);
  expect(marks(readingAt(head))).toContain(`${conflict.facts.find(({ type }) => type === 'ConflictFound').index} superseded`);
  expect(marks(readingAt(conflict.number - 1))).not.toContain('superseded');
});

test.each(['one-disk', 'region-split', 'etcd-restore', 'follower-far-behind'])(
  '%s: the bytes agree with the node’s durable state at every step',
  async (id) => {
    const { session } = await open(presetSource(id).file());
    session.chooseRegion(1);
    const readingAt = historyOf(session, 2);
    for (let number = 1; number <= session.store.getState().head; number += 1) {
      const { event, nodes } = session.frame(number);
      if (event.node !== 2) continue;
      const { state, last, snapshot } = survivingLog(readingAt(number).survivors, 1);
      const { durable } = nodeOf(nodes, 2);
      expect([state.term, state.vote, (last?.entry ?? snapshot).index], `step ${number}`).toEqual([
        durable.term,
        durable.vote,
        durable.last.index,
      ]);
    }
  },
);

test('folds cover every record once, and leave the damaged one visible', async () => {
  const { session, beats } = await open(presetSource('flipped-bit').file());
  const reading = historyOf(session, beats[1].view.target)(beats[1].frame);
  for (const capacity of [4, 5, 8, 30]) {
    const slots = slotsOf(reading, capacity);
    expect(slots.length).toBeLessThanOrEqual(capacity);
    expect([...slots.map(({ start }) => start), reading.end]).toEqual([0, ...slots.map(({ end }) => end)]);
    expect(slots.filter(({ record }) => record?.defect === 'damaged')).toHaveLength(1);
  }
});

test('the readings follow a command in the past', async () => {
  const { session, beats } = await open(presetSource('torn-entry').file());
  const readingAt = historyOf(session, 1);
  expect(marks(readingAt(beats[1].frame))).toContain('5 torn');
  session.seek(beats[0].frame);
  await session.act(crash());
  expect(marks(readingAt())).toBe('state lost, 5 lost');
});
