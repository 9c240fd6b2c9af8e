/** Recomputes each fact of a summary from the frames, by scanning them all. */
import { describe, expect, test } from 'vitest';
import { decodeRequest } from '#node';
import { decodeConfChange } from '#raft';
import { entriesOf } from '#sim';
import { SettlingRun } from '../narrator/range/outcome.testkit.ts';
import { randomRun } from './random-run.testkit.ts';
import { commitAt, summarize } from './summary.ts';

const CASES = Array.from({ length: 210 }, (_, seed) => {
  const { world, run } = randomRun(seed, seed % 15 === 0 && seed % 7 !== 1 && seed % 7 !== 4 ? { brokenRules: ['M04'] } : {}).wait(
    seed % 2 ? 1_200_000 : 0,
  );
  const last = world.head.number;
  // The whole run is read first, so an earlier range has later frames to ignore.
  const whole = { seed, setup: world.setup, frames: world.frames, from: 0, summary: summarize(run, 0, last), run };
  const [from, to] = [Math.floor(last / 3), Math.floor((last * 3) / 4)];
  return [whole, { ...whole, frames: world.frames.slice(0, to + 1), from, summary: summarize(run, from, to) }];
}).flat();

const leads = ({ health, state }) => health === 'up' && state === 'StateLeader';
const firstStep = (frames, holds) => frames.find(holds)?.number;
const callOf = ({ type, data }) => (type === 'EntryNormal' && data ? decodeRequest(data)?.call : undefined);
const isEntry = (id) => (entry) => entry.index === id.index && entry.term === id.term;
const holdersOf = ({ nodes }, call) => nodes.filter(({ log }) => entriesOf(log).map(callOf).includes(call)).map((node) => node.id);
const allFates = CASES.flatMap((each) => each.summary.requests.map((fate) => ({ ...each, fate })));
const callNumber = (frames, fate) => frames[fate.frame].calls.find(({ askedIn }) => askedIn === fate.frame)?.call;

/** The step at which a leader's commit index first covers an entry for which `is` holds. */
function commitStep(frames, is) {
  return firstStep(frames, ({ number, nodes }) =>
    nodes.some((node) => {
      const before = frames[number - 1]?.nodes[node.id - 1];
      const isLeader = before !== undefined && (leads(node) || (leads(before) && before.term === node.term));
      return (
        isLeader &&
        node.commit > before.commit &&
        [...entriesOf(node.log), ...entriesOf(before.log)].some((entry) => entry.index <= node.commit && is(entry))
      );
    }),
  );
}

test('the leaders are the nodes that led at some step of the range, with their first and last steps', () => {
  const causes = new Set();
  for (const { seed, frames, from, summary } of CASES) {
    const names = new Set(frames.slice(from).flatMap(({ nodes }) => nodes.filter(leads).map(({ id, term }) => `${id} ${term}`)));
    expect(summary.leaders.map(({ node, term }) => `${node} ${term}`).sort(), `seed ${seed}`).toEqual([...names].sort());
    for (const { node, term, frame, end } of summary.leaders) {
      const isLeading = ({ nodes }) => leads(nodes[node - 1]) && nodes[node - 1].term === term;
      expect([frame, end?.frame]).toEqual([firstStep(frames, isLeading), firstStep(frames.slice(frame), (each) => !isLeading(each))]);
      if (end === undefined) continue;
      const after = frames[end.frame].nodes[node - 1];
      const checks = {
        crash: after.health === 'down',
        'later-term': after.term > term && frames[end.frame].event.flight?.message.from === end.by,
        transfer: frames.slice(frame, end.frame).some(({ event }) => event.flight?.message.type === 'MsgTimeoutNow'),
        'no-quorum': after.term === term && frames[end.frame].event.type === 'timer',
        removed: !after.conf.voters.includes(node),
        stop: after.health === 'stopped',
      };
      expect(checks[end.cause], `seed ${seed}: ${end.cause}`).toBe(true);
      causes.add(end.cause);
    }
  }
  expect([...causes]).toEqual(expect.arrayContaining(['crash', 'later-term', 'transfer', 'no-quorum', 'removed']));
});

test('the lost campaigns are the candidacies of the range in which the node has not led', () => {
  for (const { seed, frames, from, summary } of CASES) {
    const inState = (state, range) =>
      new Set(
        range.flatMap(({ nodes }) =>
          nodes.filter((node) => node.health === 'up' && node.state === state).map(({ id, term }) => `${id} ${term}`),
        ),
      );
    const winners = inState('StateLeader', frames);
    const lost = [...inState('StateCandidate', frames.slice(from))].filter((name) => !winners.has(name));
    const listed = new Set(summary.campaigns.flatMap(({ node, terms }) => terms.map((term) => `${node} ${term}`)));
    expect([...listed].sort(), `seed ${seed}`).toEqual(lost.sort());
    const termOf = (name) => Number(name.split(' ')[1]);
    const latest = Math.max(...frames.at(-1).nodes.map(({ term }) => term));
    const failed = lost.map(termOf).filter((term) => term < latest && ![...winners].map(termOf).includes(term));
    expect(summary.failedTerms).toEqual([...new Set(failed)].sort((a, b) => a - b));
  }
});

test('every request of the range is listed', () => {
  for (const { frames, from, summary } of CASES) {
    const isRequest = ({ event }) =>
      event.type === 'command' && !event.by && ['request', 'conf-change', 'transfer-leader'].includes(event.command.type);
    const made = frames.slice(from + 1).filter(isRequest);
    expect(summary.requests.filter(({ frame }) => frame > from).map(({ frame }) => frame)).toEqual(made.map(({ number }) => number));
  }
});

describe('a write', () => {
  const writes = allFates.filter(({ fate, frames }) => fate.kind.type === 'write' && callNumber(frames, fate) !== undefined);

  test('is committed at the step at which a leader commits one of its entries', () => {
    for (const { seed, frames, fate } of writes) {
      const call = callNumber(frames, fate);
      expect(fate.committed?.frame, `seed ${seed}`).toBe(commitStep(frames, (entry) => callOf(entry) === call));
    }
    expect(writes.filter(({ fate }) => fate.committed && !fate.answered).length).toBeGreaterThan(3);
  });

  test('is discarded from the step on at which no log and no message has it', () => {
    for (const { seed, frames, fate } of writes.filter((each) => !each.fate.committed && each.fate.entry)) {
      const call = callNumber(frames, fate);
      const exists = ({ nodes, flights }) =>
        [
          ...nodes.map(({ log }) => entriesOf(log)),
          ...flights.filter(({ status, message }) => status !== 'lost' && message.type === 'MsgApp').map(({ message }) => message.entries),
        ]
          .flat()
          .some((entry) => callOf(entry) === call);
      expect(fate.discarded?.frame, `seed ${seed}`).toBe(exists(frames.at(-1)) ? undefined : frames.findLast(exists).number + 1);
      expect(fate.holders).toEqual(holdersOf(frames.at(-1), call));
    }
    expect(writes.filter(({ fate }) => fate.discarded).length).toBeGreaterThan(3);
  });

  test('that is superseded is never committed afterwards', () => {
    const superseded = writes.filter(({ fate, from, setup }) => fate.superseded && from > 0 && setup.brokenRules.length === 0);
    for (const { seed, fate } of superseded) {
      const { frames } = CASES.find((each) => each.seed === seed);
      expect(commitStep(frames, isEntry(fate.entry))).toBeUndefined();
    }
    expect(superseded.length).toBeGreaterThan(2);
  });
});

test('a request is answered, abandoned or awaited as its call is', () => {
  for (const { frames, fate } of allFates) {
    const call = callNumber(frames, fate);
    if (call === undefined) continue;
    const stepOf = (status) => firstStep(frames, ({ calls }) => calls.some((each) => each.call === call && each.status === status));
    expect([fate.answered?.frame, fate.abandoned?.frame]).toEqual([stepOf('answered'), stepOf('unknown')]);
    expect(fate.answered?.result).toEqual(frames[stepOf('answered')]?.calls.find((each) => each.call === call).result);
    expect(fate.isAwaited).toBe((stepOf('answered') ?? stepOf('unknown')) === undefined);
  }
});

test('a membership change has an entry with its changes, which is committed when a leader commits it', () => {
  const changes = allFates.filter(({ fate }) => fate.kind.type === 'change');
  for (const { seed, frames, fate } of changes.filter((each) => each.fate.entry)) {
    const entry = entriesOf(frames[fate.appended.frame].nodes[fate.appended.node - 1].log).find(isEntry(fate.entry));
    expect(decodeConfChange(entry).changes).toEqual(fate.kind.changes);
    expect(fate.committed?.frame, `seed ${seed}`).toBe(commitStep(frames, isEntry(fate.entry)));
  }
  for (const { frames, summary } of CASES.filter(({ from }) => from === 0)) {
    const entries = frames.flatMap(({ nodes }) => nodes.flatMap(({ log }) => entriesOf(log).filter(({ type }) => type !== 'EntryNormal')));
    const listed = summary.requests.filter(({ kind, entry }) => kind.type === 'change' && entry);
    expect(listed).toHaveLength(new Set(entries.map(({ index, term }) => `${index} ${term}`)).size);
  }
  expect(changes.filter(({ fate }) => fate.refused).length).toBeGreaterThan(2);
});

test('a transfer is complete if its target wins the election that TimeoutNow has started', () => {
  const transfers = allFates.filter(({ fate }) => fate.kind.type === 'transfer');
  for (const { frames, fate } of transfers) {
    const wins = ({ number, nodes }) => nodes.find((node) => leads(node) && !leads(frames[number - 1].nodes[node.id - 1]));
    const next = frames.slice(fate.frame).find(wins);
    const start = frames.findLast(
      ({ number, nodes }) => number <= next?.number && nodes[fate.kind.to - 1].term > frames[number - 1]?.nodes[fate.kind.to - 1].term,
    );
    const isHandover = next && wins(next).id === fate.kind.to && start?.event.flight?.message.type === 'MsgTimeoutNow';
    if (fate.completed !== undefined || fate.refused === undefined)
      expect(fate.completed?.frame).toBe(isHandover ? next.number : undefined);
  }
  expect(transfers.filter(({ fate }) => fate.completed).length).toBeGreaterThan(2);
});

test('the faults are those of the last step, and each link fault is listed once', () => {
  for (const { seed, frames, setup, summary } of CASES) {
    const { nodes, links } = frames.at(-1);
    const listed = (type) => summary.faults.find((fault) => fault.type === type);
    const ids = (has) => nodes.filter(has).map(({ id }) => id);
    const ways = (has) =>
      links
        .filter(has)
        .map(({ from, to }) => `${from} ${to}`)
        .sort();
    const named = (type) => (listed(type)?.ways ?? []).map((way) => way.join(' ')).sort();
    const groups = listed('partition')?.groups ?? [];
    const across = groups.flatMap((group) =>
      groups
        .filter((other) => other !== group)
        .flat()
        .flatMap((to) => group.map((from) => `${from} ${to}`)),
    );
    expect(listed('down')?.nodes ?? []).toEqual(ids(({ health }) => health === 'down'));
    expect(listed('paused')?.nodes ?? []).toEqual(ids(({ paused, health }) => paused && health === 'up'));
    expect(listed('slow')?.nodes ?? []).toEqual(ids(({ faults }) => faults.flushLatency > setup.flushLatency));
    expect([...across, ...named('cut')].sort(), `seed ${seed}`).toEqual(ways(({ cut }) => cut));
    expect(named('loss')).toEqual(ways(({ cut, loss }) => !cut && loss > 0));
    expect(named('drops')).toEqual(ways(({ cut, drops }) => !cut && drops.length > 0));
    expect(named('delay')).toEqual(ways(({ cut, latency }) => !cut && latency > setup.latency));
    for (const { frame, type } of summary.faults)
      if (!['stopped', 'fail-flush'].includes(type)) expect(frames[frame].event.type).toBe('command');
  }
});

test('steady writes are counted', () => {
  const withSteady = CASES.filter(({ summary }) => summary.steady);
  for (const { frames, from, summary } of withSteady) {
    const acknowledged = (range) =>
      new Set(range.flatMap(({ calls }) => calls.filter(({ op, result }) => op.key === 'n' && result?.ok).map(({ call }) => call))).size;
    expect(summary.steady.acknowledged).toBe(acknowledged(frames) - acknowledged(frames.slice(0, from + 1)));
  }
  expect(withSteady.length).toBeGreaterThan(10);
});

test('the steady write of an isolated leader is counted as discarded after the network heals', () => {
  const { run, world } = new SettlingRun({ firstTimeouts: [150, 220, 240, 260, 280] }, 1)
    .wait(300_000)
    .give({ type: 'write-every', micros: 50_000 }, { type: 'partition', groups: [[1], [2, 3, 4, 5]] })
    .wait(1_500_000)
    .give({ type: 'heal-all' })
    .wait(300_000);
  expect(summarize(run, 0, world.head.number).steady).toMatchObject({ missed: 0, discarded: [{ kind: { op: { key: 'n', value: '1' } } }] });
});

test('a commit is remembered after the only node that knew of it has crashed', () => {
  const { run, world } = new SettlingRun({ algorithm: 'paper', voters: 3 }, 1)
    .give({ type: 'manual', on: true }, { type: 'timeout', node: 1 }, { type: 'deliver-all' })
    .write('5')
    .give({ type: 'deliver-all' }, { type: 'crash', node: 1 });
  expect(world.head.nodes.map(({ commit }) => commit)).toEqual([0, 0, 0]);
  expect(commitAt(run, 1, world.head.number)).toMatchObject({ node: 1, term: 1 });
});

test('under a broken rule, an acknowledged write is missed at the win of a leader that lacks it', () => {
  const { run, world } = new SettlingRun({ voters: 3, brokenRules: ['M04'] }, 1)
    .give({ type: 'manual', on: true }, { type: 'timeout', node: 1 }, { type: 'deliver-all' }, { type: 'partition', groups: [[1, 2], [3]] })
    .write('5')
    .give({ type: 'deliver-all' }, { type: 'heal-all' }, { type: 'crash', node: 1 }, { type: 'timeout', node: 3 }, { type: 'deliver-all' });
  const { requests, violations } = summarize(run, 0, world.head.number);
  expect(requests).toMatchObject([{ answered: { result: { ok: true } }, missed: { node: 3, frame: violations[0].frame } }]);
});
