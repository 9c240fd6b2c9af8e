import { expect, test } from 'vitest';
import { establishedLeader } from '../condition/leaders.ts';
import { readScenarioFile } from '../file/read.ts';
import { runCommands, runScenarioFile } from '../file/run.ts';
import { framesOfActs } from '../frames-of-acts.ts';
import { playedOnce } from '../played.testkit.ts';
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { runScenario } from '../run.ts';
import { PRESETS, presetFile, presetScenario } from './library.ts';
import { openingScenario } from './opening.ts';

const opened = PRESETS.map((preset) => ({ id: preset.id, scenario: presetScenario(preset.id, undefined, WITH_PROGRAMS) }));
/** In these a rule is broken on purpose. */
const BROKEN = opened.filter(({ scenario }) => scenario?.cluster.brokenRules.length !== 0).map(({ id }) => id);

/** The preset's run, and a while longer in timed mode. */
function playOn(id: string, frames: number) {
  const scenario = presetScenario(id, undefined, WITH_PROGRAMS);
  if (scenario === undefined) throw new Error(`no preset ${id}`);
  const end = scenario.acts.at(-1)?.after ?? 0;
  const isManual = scenario.acts.some(({ command }) => command.type === 'manual');
  const acts = isManual ? [...scenario.acts, { after: end + 1, command: { type: 'manual', on: false } }] : scenario.acts;
  return { acts, run: playedOnce(isManual ? { ...scenario, acts } : scenario, end + frames) };
}

const types = (frames: ReturnType<typeof playOn>['run']['frames']) => frames.flatMap((frame) => frame.facts.map((fact) => fact.type));

/** In these the world ends as Raft cannot bear it. */
const BEYOND = ['lying-disk', 'stale-disk'];
/** Here only a lease cannot bear it: a read is stale as soon as it is asked, and the cluster goes on. */
const LEASE = 'lease-drift';
/** This one ends in the deadlock that it is about. */
const DEADLOCK = 'pre-vote-deadlock';
const within = opened.filter(({ id }) => ![...BEYOND, LEASE, DEADLOCK, ...BROKEN].includes(id));
/** In these a machine stays stopped. */
const STOPPED: Readonly<Record<string, readonly string[]>> = {
  'flipped-bit': ['log-damaged'],
  'flipped-tail': ['log-damaged'],
  'flipped-header': ['log-damaged'],
  'lost-disk': ['disk-lost'],
  'etcd-restore': ['disk-lost', 'disk-lost'],
  'inside-raftexample': ['member-removed'],
};

test.each(within)(
  '$id breaks no property, stops no machine without need, does nothing in vain, and ends with one leader that all follow',
  ({ id }) => {
    const { last, frames } = playOn(id, 1_000).run;
    expect(last.violations).toEqual([]);
    expect(last.nodes.flatMap((node) => node.failure?.code ?? [])).toEqual(STOPPED[id] ?? []);
    const notes = frames.flatMap(({ event }) => (event.type === 'command' ? [event.note] : []));
    expect(notes).toEqual(notes.map(() => undefined));
    expect(establishedLeader(last)).not.toBe(0);
    // A discovery service is a cluster of its own.
    const up = last.nodes.filter((node) => node.health === 'up');
    const leaderFor = (cluster: number | undefined) =>
      establishedLeader({ ...last, nodes: last.nodes.map((node) => (node.cluster === cluster ? node : { ...node, health: 'down' })) });
    expect(up.map((node) => node.lead)).toEqual(up.map((node) => leaderFor(node.cluster)));
    expect(up.map((node) => node.lead)).not.toContain(0);
  },
);

test('the deadlock of PreVote breaks no property, and lasts: only node 2 follows the leader', () => {
  const { last } = playOn(DEADLOCK, 1_000).run;
  expect(last.violations).toEqual([]);
  expect(last.nodes.filter((node) => node.health === 'up').map((node) => node.lead)).toEqual([0, 4, 0, 4]);
});

test.each(BEYOND)('%s ends in a violation that is expected: one machine is beyond the model', (id) => {
  const { acts, run } = playOn(id, 1_000);
  const broken = run.frames.find((frame) => frame.violations.length > 0);
  expect(broken?.number).toBeGreaterThan(acts.at(-1)?.after ?? 0);
  expect(broken?.violations).toMatchObject([{ property: 'leader-completeness', expected: true }]);
  expect(broken?.nodes.filter((node) => node.faults.beyondModel)).toHaveLength(1);
});

test('lease-drift: with a slow clock a lease outlasts its leader, which answers from the past; expected, whatever the seed', () => {
  const stale = [undefined, 7, 19, 100, 101, 102].flatMap((seed) => {
    const { violations } = runScenario(presetScenario(LEASE, seed) ?? expect.unreachable()).last;
    expect(violations.filter(({ property, expected }) => property !== 'fresh-reads' || !expected)).toEqual([]);
    return violations.length;
  });
  expect(stale[0]).toBe(1);
  expect(stale.filter((count) => count === 1).length).toBeGreaterThan(3);
});

test.each([
  ['with a right clock', '  tick-period old 2000\n', '', 'answered'],
  ['with reads that ask a majority', 'leaseReads: on', 'leaseReads: off', 'unknown'],
])('lease-drift %s gives no stale read', (_how, wrong, right, status) => {
  const text = PRESETS.find(({ id }) => id === LEASE)?.text ?? '';
  const changed = text.replace(wrong, right).replace('expect violation fresh-reads within 1s', 'expect safe');
  expect(changed.length).toBeLessThan(text.length);
  const read = readScenarioFile(changed);
  const run = read.ok ? runScenarioFile(read.file) : expect.unreachable();
  expect(run.expectations.filter(({ ok }) => !ok)).toEqual([]);
  const { last } = runScenario(run.scenario, 1_000);
  expect(last.violations).toEqual([]);
  // Who has stepped down does not answer; who asks a majority in vain does not either.
  expect(last.calls).toMatchObject([{ status: 'answered' }, { status: 'answered' }, { status }]);
  expect(last.calls[2]?.result?.ok).not.toBe(true);
});

test('answers-lost: on every disk and committed nowhere, for as long as no answer gets through', () => {
  const { acts, run } = playOn('answers-lost', 10);
  const open = acts.findIndex(({ command }) => command.type === 'filter' && command.drop.length === 0);
  const before = run.frames[acts[open]?.after ?? 0] ?? expect.unreachable();
  expect(before.nodes.map(({ durable, commit, term }) => [durable.last.index, commit, term])).toEqual(Array(3).fill([2, 1, 1]));
  expect(before.calls).toMatchObject([{ status: 'unknown' }]);
  expect(run.last.nodes.map(({ pairs }) => pairs.get('x'))).toEqual(['1', '1', '1']);
});

test('torn-record cuts off the torn tail; the others have the entry', () => {
  const { frames, last } = playOn('torn-record', 400).run;
  expect(frames.flatMap((frame) => frame.facts).filter((fact) => fact.type === 'Recovered' && fact.cut !== undefined)).toHaveLength(1);
  expect(last.nodes.map((node) => node.pairs.get('x'))).toEqual(Array(3).fill('torn'));
});

test('slow-disk commits long before the slow disk has the entry, and in the end all have it', () => {
  const { frames, last } = playOn('slow-disk', 400).run;
  expect(
    frames.some(({ nodes }) => nodes.some((node) => node.durable.last.index + 2 <= Math.max(...nodes.map((each) => each.commit)))),
  ).toBe(true);
  expect(last.nodes.map((node) => node.pairs.get('x'))).toEqual(Array(5).fill('6'));
});

test.each([
  ['failed-flush', 'flush-failed'],
  ['full-disk', 'disk-full'],
])('%s stops a machine, and it comes back', (id, code) => {
  const { frames, last } = playOn(id, 1_000).run;
  expect(frames.some(({ nodes }) => nodes.some((node) => node.failure?.code === code))).toBe(true);
  expect(last.nodes.map((node) => node.health)).toEqual(['up', 'up', 'up']);
  expect(new Set(last.nodes.map((node) => node.applied)).size).toBe(1);
});

test.each(['flipped-bit', 'flipped-tail', 'flipped-header'])('%s says which record of which file is broken', (id) => {
  const failure = playOn(id, 100).run.last.nodes.find((node) => node.failure !== undefined)?.failure;
  expect(failure).toMatchObject({ record: expect.any(Number), file: expect.any(String), offset: expect.any(Number) });
});

test('flipped-snapshot starts from the snapshot before it, and nothing is missing', () => {
  const { frames, last } = playOn('flipped-snapshot', 400).run;
  const aside = frames.flatMap(({ facts }) => facts.flatMap((fact) => (fact.type === 'Recovered' ? fact.setAside : [])));
  expect(aside).toEqual([expect.stringMatching(/\.snap$/)]);
  expect(last.nodes.map((node) => node.pairs.get('x'))).toEqual(Array(3).fill('4'));
});

test('lucky-crash gives back an entry that was never acknowledged', () => {
  const { acts, run } = playOn('lucky-crash', 400);
  const restarted = run.frames[(acts.at(-1)?.after ?? 0) + 1];
  const crashed = run.frames[(acts.at(-2)?.after ?? 0) + 1];
  const command = acts.at(-1)?.command;
  const node = command?.type === 'restart' ? command.node : expect.unreachable();
  expect(crashed?.facts).toMatchObject([{ type: 'Crashed', lostOps: 0, keptOps: expect.any(Number) }]);
  const before = run.frames[acts.at(-2)?.after ?? 0]?.nodes[node - 1];
  expect(restarted?.nodes[node - 1]?.durable.last.index).toBe((before?.durable.last.index ?? 0) + 1);
  expect(run.last.nodes.map((each) => each.pairs.get('x'))).toEqual(Array(3).fill('kept'));
});

test('exactly-once answers the second attempt from the table of sessions', () => {
  const { last } = playOn('exactly-once', 600).run;
  expect(last.calls).toMatchObject([{ status: 'answered', repeated: true, result: { ok: true } }]);
  expect(last.calls[0]?.attempts).toBeGreaterThan(1);
  expect(last.nodes.map((node) => node.pairs.get('x'))).toEqual(['1', '1', '1']);
});

test('lost-disk ends with the new machine as a voter and the lost one out', () => {
  const { last } = playOn('lost-disk', 600).run;
  const up = last.nodes.filter((node) => node.health === 'up');
  expect(up.map((node) => node.conf.voters)).toEqual(Array(3).fill(up.map((node) => node.id)));
});

test('snapshot-limbo leaves the follower waiting until the leader is told', () => {
  const { acts, run } = playOn('snapshot-limbo', 400);
  const before = run.frames[acts.at(-1)?.after ?? 0];
  expect(before?.nodes.flatMap((node) => node.progress).filter((peer) => peer.state === 'StateSnapshot')).toHaveLength(1);
  expect(run.last.nodes.map((node) => node.pairs.get('x'))).toEqual(Array(3).fill('10'));
});

test('async-writes commits at the leader what is not yet on its disk', () => {
  const { frames } = playOn('async-writes', 100).run;
  const ahead = ({ nodes }: (typeof frames)[number]) =>
    nodes.some((node) => node.state === 'StateLeader' && node.commit > node.durable.last.index);
  expect(frames.some(ahead)).toBe(true);
});

const OTHER_SEEDS = process.env.FLOTILLA_WHOLE_CAMPAIGNS === undefined ? 1 : 10;

test.each(PRESETS.map((preset) => preset.id))('%s is a scenario with any seed', (id) => {
  const file = presetFile(id) ?? expect.unreachable();
  for (let seed = 100; seed < 100 + OTHER_SEEDS; seed++) {
    const { scenario, frames } = runCommands({ ...file, seed }, WITH_PROGRAMS);
    expect(scenario).toMatchObject({ name: id, seed });
    // Without acts there was nothing to play.
    const last = frames[framesOfActs(scenario)] ?? runScenario(scenario, undefined, WITH_PROGRAMS).last;
    // Where a rule is broken anything may happen, but it does.
    if (!BROKEN.includes(id) && id !== LEASE) expect(last.violations).toEqual([]);
    if (seed > 100) continue;
    // Its acts alone make the same run again.
    expect(presetScenario(id, seed, WITH_PROGRAMS)).toEqual(scenario);
    expect(runScenario(scenario, undefined, WITH_PROGRAMS).last.hash).toBe(last.hash);
  }
});

test('the same preset with the same seed is the same scenario', () => {
  expect(presetScenario('leader-crash', 12)).toEqual(presetScenario('leader-crash', 12));
  expect(presetScenario('leader-crash', 12)).not.toEqual(presetScenario('leader-crash', 13));
});

test('there is no preset of an unknown name', () => {
  expect(presetScenario('toString', undefined)).toBeUndefined();
});

test('split-vote really splits: two votes each, and a leader only in a later term', () => {
  const { frames } = playOn('split-vote', 200).run;
  const tie = frames.find((frame) => frame.nodes.every((node) => node.vote !== 0));
  expect(tie?.nodes.map((node) => [node.term, node.vote])).toEqual([
    [1, 1],
    [1, 2],
    [1, 1],
    [1, 2],
  ]);
  const elected = frames.find((frame) => frame.facts.some((fact) => fact.type === 'BecameLeader'));
  expect(elected?.facts.find((fact) => fact.type === 'BecameLeader')).toMatchObject({ term: expect.any(Number) });
  expect(elected?.nodes.some((node) => node.state === 'StateLeader' && node.term > 1)).toBe(true);
});

test('leader-crash leaves a client without an answer to an entry that the next leader commits', () => {
  const { last } = playOn('leader-crash', 400).run;
  expect(last.calls.map((call) => call.status)).toEqual(['answered', 'unknown', 'answered']);
  expect(last.nodes.map((node) => [node.pairs.get('x'), node.pairs.get('y')])).toEqual(Array(5).fill(['2', '3']));
});

test('minority-partition overwrites what the cut-off leader took in', () => {
  const { run } = playOn('minority-partition', 400);
  expect(run.last.nodes.map((node) => node.pairs.get('x'))).toEqual(Array(5).fill('kept'));
  expect(run.frames.some((frame) => frame.nodes.some((node) => node.pairs.get('x') === 'lost'))).toBe(false);
});

test('follower-far-behind sends a snapshot', () => {
  const { frames } = playOn('follower-far-behind', 200).run;
  expect(types(frames)).toContain('SnapshotInstalled');
});

test('disruptive-returner deposes the leader; with PreVote nobody notices', () => {
  const leaders = (id: string) => {
    const { acts, run } = playOn(id, 500);
    return types(run.frames.slice(acts.at(-1)?.after)).filter((type) => type === 'BecameLeader').length;
  };
  expect(leaders('disruptive-returner')).toBeGreaterThan(0);
  expect(leaders('disruptive-returner-prevote')).toBe(0);
});

test('the first page plays the first preset without reading its file', () => {
  expect(openingScenario()).toEqual(presetScenario(PRESETS[0]?.id ?? '', undefined));
});
