/** The drawn Readys are those that `RawNode.ready()` returned in a run without traces. */
import { expect, test } from 'vitest';
import { chaosRun } from '#proof';
import { APPEND_THREAD, APPLY_THREAD, RawNode, type Ready } from '#raft';
import { presetScenario, type Scenario } from '#scenario';
import { LocalRun } from '#sim';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { randomRaftexample } from '../core/raftexample.testkit.ts';
import type { Contents } from '../view/index.ts';
import { openInside } from './inside.testkit.ts';

function realReadys({ cluster, seed, acts }: Scenario) {
  const run = new LocalRun(cluster, seed, WITH_PROGRAMS);
  const readys: Ready[][] = [];
  const { ready } = RawNode.prototype;
  RawNode.prototype.ready = function (this: RawNode) {
    const result = ready.call(this);
    readys[run.frames.length] = [...(readys[run.frames.length] ?? []), result];
    return result;
  };
  try {
    for (const { after, command, at } of acts) {
      run.runTo(after);
      run.act(command, at);
    }
    run.runTo(run.head.number + 60);
  } finally {
    RawNode.prototype.ready = ready;
  }
  return { readys, frames: run.frames };
}

function fieldsOf({ hardState, snapshot, entries, committedEntries, messages, readStates }: Ready) {
  return {
    HardState: hardState ? [`term ${hardState.term}, vote ${hardState.vote || '–'}, commit ${hardState.commit}`] : [],
    Snapshot: snapshot ? [`up to ${snapshot.metadata.index}`] : [],
    Entries: entries,
    CommittedEntries: committedEntries,
    Messages: messages.flatMap(({ type, to }) => (to === APPEND_THREAD || to === APPLY_THREAD ? [] : `${type} → ${to}`)).sort(),
    ReadStates: readStates.map(({ index }) => `read index ${index}`),
  };
}

function drawnFields({ rows }: Contents) {
  const items = (field: string) =>
    rows.flatMap(({ name, chips }) => (name === field ? chips.map(({ entry, label }) => entry ?? label) : []));
  const names = ['HardState', 'Snapshot', 'Entries', 'CommittedEntries', 'Messages', 'ReadStates'];
  return Object.fromEntries(names.map((name) => [name, name === 'Messages' ? items(name).sort() : items(name)]));
}

/** Returns the names of the rows that had contents. */
async function compare(scenario: Scenario): Promise<readonly string[]> {
  const { readys, frames } = realReadys(scenario);
  const { session, substepsAt } = await openInside(scenario, frames.length - 1);
  const seen = new Set<string>();
  for (const frame of frames.slice(1)) {
    const substeps = substepsAt(frame.number);
    if (frame.facts.some(({ type }) => type === 'Stopped')) continue;
    const where = `${scenario.name} ${scenario.seed} #${frame.number}: ${substeps.map(({ step }) => step.kind)}`;
    const drawn = substeps.filter(({ step }) => step.kind === 'ready').map(({ contents }) => drawnFields(contents));
    expect.soft(drawn, where).toEqual((readys[frame.number] ?? []).map(fieldsOf));
    for (const { step, contents } of substeps) {
      for (const { name, chips } of contents.rows) if (chips.length > 0) seen.add(name);
      if (scenario.cluster.asyncStorageWrites) continue;
      // Each substep works on the Ready that is drawn with it.
      const fields = drawnFields(contents);
      const sent = step.kind === 'send' ? step.flights.map(({ message }) => `${message.type} → ${message.to}`) : [];
      if (sent.length > 0) expect.soft(fields.Messages, where).toEqual(expect.arrayContaining(sent));
      if (step.kind === 'apply')
        expect
          .soft(
            fields.CommittedEntries.map(({ index }) => index),
            where,
          )
          .toContain(step.to);
      if (step.kind === 'flush')
        expect
          .soft(
            contents.rows.map(({ status }) => status),
            where,
          )
          .toContain('syncing');
    }
  }
  expect(session.frame(frames.length - 1).hash).toBe(frames.at(-1)?.hash);
  session.dispose();
  return [...seen];
}

test('random runs with faults and both kinds of storage draw every Ready, and nothing else', async () => {
  const seen = new Set<string>();
  const rows = ['Append thread', 'Apply thread', 'CommittedEntries', 'Entries', 'HardState', 'Messages', 'ReadStates', 'Snapshot'];
  for (let seed = 1; seed <= 60; seed++) {
    // A sample continues until it has met every row.
    if (seed > sampleSize(60, 15) && rows.every((name) => seen.has(name))) break;
    for (const name of await compare(chaosRun(seed, { events: 250, liveness: false }).scenario)) seen.add(name);
  }
  expect([...seen].sort()).toEqual(rows);
});

test.each(['inside-snapshot', 'inside-membership', 'inside-start', 'joint-consensus', 'etcd-put', 'etcd-lock', 'etcd-stop', 'raftexample'])(
  '%s draws every Ready',
  async (id) => {
    expect(await compare(presetScenario(id, undefined, WITH_PROGRAMS))).toContain('Entries');
  },
);

test('random runs of raftexample draw every Ready', async () => {
  for (let seed = 1; seed <= sampleSize(20, 5); seed++) expect(await compare(randomRaftexample(seed))).toContain('HardState');
});

const checklist = ({ rows }: Contents) => rows.flatMap(({ name, status }) => (status === 'none' ? [] : `${name} ${status}`)).join(', ');

test('a leader ticks off its messages before the save, and a crash leaves the rest undone', async () => {
  const write = presetScenario('inside-write', undefined);
  const asked = write.acts[0].after + 1;
  const { substepsAt } = await openInside(
    { ...write, acts: [write.acts[0], { after: asked, command: { type: 'crash', node: 3, survive: { keep: 0, tornBytes: 0 } } }] },
    asked + 1,
  );
  expect([...substepsAt(asked).slice(3), ...substepsAt(asked + 1)].map(({ contents }) => checklist(contents))).toEqual([
    'Messages waits, Entries waits, Advance() waits',
    'Messages sent, Entries waits, Advance() waits',
    'Messages sent, Entries written, Advance() waits',
    'Messages sent, Entries syncing, Advance() waits',
    'Messages sent, Entries notSynced, Advance() notDone',
  ]);
});

test('a commit index that a crash has lost is marked as not synced', async () => {
  const { substepsAt } = await openInside(presetScenario('inside-restart', undefined), 108);
  expect(checklist(substepsAt(108).at(-1).contents)).toBe('HardState notSynced, Messages sent, CommittedEntries applied, Advance() called');
});

test('a timeout steps MsgHup, which reaches no role, and its requests wait for the save', async () => {
  const { substepsAt } = await openInside(presetScenario('inside-election', undefined), 4);
  const substeps = substepsAt(4).map(({ contents }) => contents);
  expect(substeps[0]).toMatchObject({ inputs: ['MsgHup'], stepLines: ['no term to check', 'handled in Step'], channels: ['tickc'] });
  expect(substeps.slice(0, 2).map(({ counters }) => counters[1].ticks / counters[1].limit)).toEqual([1, 0]);
  expect(checklist(substeps.at(-1))).toBe('HardState syncing, Messages waits, Advance() waits');
});

test('a snapshot travels on the pipeline, and is labelled with its own index', async () => {
  const { substepsAt } = await openInside(presetScenario('two-connections', undefined), 85);
  expect(substepsAt(85)[0].lines().join('\n')).toMatch(/MsgSnap 2 → 3 \(pipeline\).*On disk \(WAL\): snapshot up to 4; entry 4/s);
});
