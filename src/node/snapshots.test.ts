/** Taking, sending and installing snapshots, and what a crash leaves of them. */
import { describe, expect, test } from 'vitest';
import { brokenRules, type Message, message, RULES } from '#raft';
import { Disk } from '#wal';
import { OwnStore } from './journal.ts';
import { KeyValue } from './key-value.ts';
import { append, CONFIG, from2, POWER_CUT, put, START } from './node.testkit.ts';
import { Node } from './node.ts';
import type { NodeConfig, NodeInput, NodeOutput } from './protocol.ts';
import type { StateMachine } from './state-machine.ts';

/** A started node whose storage work completes at once. `handle` returns the merged outputs. */
function started(config: Partial<NodeConfig> = {}, table?: StateMachine) {
  const [disk, whole] = [new Disk(), { ...CONFIG, ...config }];
  const node = new Node(whole, disk, undefined, table && Object.assign(new OwnStore(disk, whole, brokenRules([])), { table: () => table }));
  const outputs = (input: NodeInput): NodeOutput[] => {
    const output = node.handle(input);
    return [output, ...output.work.flatMap(({ thread, id }) => outputs({ type: 'stored', ticks: 0, thread, id }))];
  };
  const handle = (input: NodeInput) => {
    const all = outputs(input);
    return { facts: all.flatMap(({ facts }) => facts), messages: all.flatMap(({ messages }) => messages), node: all.at(-1)?.node };
  };
  handle(START);
  return { node, handle };
}

/** The leader of term 1. `commit` appends a put and lets node 2 acknowledge it. */
function leader(config: Partial<NodeConfig> = {}, table?: StateMachine) {
  const { node, handle } = started(config, table);
  const acknowledge = () => handle(from2('MsgAppResp', { term: 1, index: node.core?.lastIndex }));
  handle({ type: 'tick', ticks: 10 });
  handle(from2('MsgVoteResp', { term: 1 }));
  acknowledge();
  let calls = 0;
  const commit = () => {
    handle(put(++calls));
    return acknowledge();
  };
  const snapshotFor = (from: number): Message | undefined =>
    handle({ type: 'message', ticks: 0, message: message('MsgHeartbeatResp', { from, to: 1, term: 1 }) }).messages.find(isSnapshot);
  return { node, handle, acknowledge, commit, snapshotFor };
}

const isSnapshot = ({ type }: Message) => type === 'MsgSnap';
const ofType = ({ facts }, type: string) => facts.filter((fact) => fact.type === type);
const TAKE: NodeInput = { type: 'admin', ticks: 0, op: { type: 'snapshot' } };
const MEMBERS = { ...CONFIG.initial, voters: [1, 2, 3, 4] };
const received = (index: number, data = new KeyValue(RULES).encode()) =>
  from2('MsgSnap', { term: 2, snapshot: { data, metadata: { index, term: 2, confState: MEMBERS } } });

describe('taking', () => {
  test('a snapshot is taken every snapshotEvery entries, and catchUpEntries stay in the log', () => {
    const { commit } = leader({ snapshotEvery: 3, catchUpEntries: 2 });
    const taken = Array.from({ length: 6 }, () => ofType(commit(), 'SnapshotTaken')).flat();
    expect(taken).toEqual([
      { type: 'SnapshotTaken', snapshot: { term: 1, index: 3 }, compactedTo: 1 },
      { type: 'SnapshotTaken', snapshot: { term: 1, index: 6 }, compactedTo: 4 },
    ]);
  });

  test('without snapshotEvery a snapshot is taken only on request, and once per index', () => {
    const { commit, handle } = leader({ catchUpEntries: 5 });
    expect(ofType(commit(), 'SnapshotTaken')).toEqual([]);
    expect(ofType(handle(TAKE), 'SnapshotTaken')).toMatchObject([{ snapshot: { index: 2 }, compactedTo: 0 }]);
    expect(handle(TAKE).facts).toEqual([]);
  });

  test.each([
    { removed: 'another node', nodeId: 3, snapshots: 1 },
    { removed: 'itself', nodeId: 1, snapshots: 0 },
  ])('a raftexample node takes $snapshots due snapshots after it has removed $removed', ({ nodeId, snapshots }) => {
    const { handle, acknowledge } = leader({ raftexample: true, snapshotEvery: 2 });
    const changes = [{ type: 'ConfChangeRemoveNode', nodeId }] as const;
    handle({ type: 'admin', ticks: 0, op: { type: 'conf-change', changes, transition: 'ConfChangeTransitionAuto', v1: true } });
    const output = acknowledge();
    expect(ofType(output, 'ConfApplied')).toMatchObject([{ index: 2 }]);
    expect(ofType(output, 'SnapshotTaken')).toHaveLength(snapshots);
  });

  test('a restart begins at the snapshot, and says what it found', () => {
    const { commit, handle } = leader();
    commit();
    handle(TAKE);
    commit();
    const snapshot = { term: 1, index: 2 };
    const { node } = handle(POWER_CUT);
    expect(node).toMatchObject({ health: 'down', durable: { snapshot, last: { term: 1, index: 3 } }, log: { snapshot, from: 3 } });
    expect(node?.log?.entries.map(({ index }) => index)).toEqual([3]);
    expect(ofType(handle(START), 'Recovered')).toMatchObject([{ snapshot, last: { term: 1, index: 3 }, term: 1, vote: 1 }]);
  });

  test('old segments and snapshot files are removed, five of each stay', () => {
    const { node, commit } = leader({ snapshotEvery: 2, segmentBytes: 512 });
    for (let i = 0; i < 60; i++) commit();
    const count = (suffix: string) => node.disk.list(suffix.slice(1)).filter((name) => name.endsWith(suffix)).length;
    expect(count('.snap')).toBe(5);
    expect(count('.wal')).toBeLessThanOrEqual(6);
  });

  test('segments with entries after the snapshot are kept, however many they are', () => {
    const { commit, handle } = leader({ segmentBytes: 512 });
    commit();
    for (let call = 10; call < 210; call++) handle(put(call));
    handle(TAKE);
    handle(POWER_CUT);
    expect(ofType(handle(START), 'Recovered')).toMatchObject([{ snapshot: { index: 2 }, last: { index: 202 } }]);
  });

  test('the broken rule M32 takes a snapshot at the commit index, not at the end of the log', () => {
    const { commit, handle } = leader({ brokenRules: ['M32'] });
    commit();
    handle(put(9));
    expect(ofType(handle(TAKE), 'SnapshotTaken')).toMatchObject([{ snapshot: { index: 2 } }]);
  });

  test('a full disk stops the node instead of reporting a snapshot', () => {
    const { commit, handle } = leader();
    commit();
    handle({ type: 'disk', ticks: 0, op: { type: 'capacity', bytes: 1 } });
    const output = handle(TAKE);
    expect(output.facts.map(({ type }) => type)).toEqual(['Stopped']);
    expect(output.node?.health).toBe('stopped');
  });
});

describe('sending', () => {
  test('a member gets the stored snapshot', () => {
    const { commit, handle, snapshotFor } = leader({ catchUpEntries: 0 });
    commit();
    handle(TAKE);
    commit();
    expect(snapshotFor(3)?.snapshot?.metadata).toMatchObject({ index: 2, term: 1 });
  });

  test('a region always sends its applied state', () => {
    const { commit, handle, snapshotFor } = leader({ catchUpEntries: 0 }, Object.assign(new KeyValue(RULES), { info: { version: 1 } }));
    commit();
    handle(TAKE);
    commit();
    expect(snapshotFor(3)?.snapshot?.metadata.index).toBe(3);
  });

  test('a member that joined after the snapshot gets the applied state', () => {
    const { commit, handle, acknowledge, snapshotFor } = leader({ catchUpEntries: 0 });
    commit();
    handle(TAKE);
    const changes = [{ type: 'ConfChangeAddLearnerNode', nodeId: 4 }];
    handle({ type: 'admin', ticks: 0, op: { type: 'conf-change', changes, transition: 'ConfChangeTransitionAuto', v1: false } });
    acknowledge();
    const reject = message('MsgAppResp', { from: 4, to: 1, term: 1, index: 2, reject: true, rejectHint: 0 });
    const sent = handle({ type: 'message', ticks: 0, message: reject }).messages.find(isSnapshot) ?? snapshotFor(4);
    expect(sent).toMatchObject({ to: 4, snapshot: { metadata: { index: 3, term: 1, confState: { learners: [4] } } } });
    const table = new KeyValue(RULES);
    expect(table.restore(sent?.snapshot?.data)).toBe(true);
  });

  test.each([
    [3, 2],
    [4, 3],
  ])('%i ticks into a compactionPause of 4, the log is compacted up to %i', (ticks, compactedTo) => {
    const { commit, handle, snapshotFor } = leader({ catchUpEntries: 0, compactionPause: 4 });
    commit();
    expect(ofType(handle(TAKE), 'SnapshotTaken')).toMatchObject([{ compactedTo: 2 }]);
    expect(snapshotFor(3)).toBeDefined();
    commit();
    handle({ type: 'tick', ticks });
    expect(ofType(handle(TAKE), 'SnapshotTaken')).toMatchObject([{ compactedTo }]);
  });
});

describe.each([false, true])('installing, with asyncStorageWrites %s', (asyncStorageWrites) => {
  test('a snapshot replaces the log and the members, once, and survives a crash', () => {
    const { handle } = started({ asyncStorageWrites });
    handle(append(1, 1));
    const snapshot = { term: 2, index: 9 };
    const output = handle(received(9));
    expect(ofType(output, 'SnapshotInstalled')).toEqual([{ type: 'SnapshotInstalled', snapshot }]);
    expect(output.node).toMatchObject({ applied: 9, commit: 9 });
    expect(output.messages).toMatchObject([{ type: 'MsgAppResp', index: 9 }]);
    expect(handle(TAKE).facts).toEqual([]);
    expect(handle(POWER_CUT).node).toMatchObject({ durable: { snapshot, last: snapshot }, log: { snapshot, from: 10, entries: [] } });
    expect(ofType(handle(START), 'Recovered')).toMatchObject([{ snapshot, conf: MEMBERS }]);
  });

  test('the durable log ends at a received snapshot, even if a longer log was replaced', () => {
    const { node, handle } = started({ asyncStorageWrites });
    const entries = [1, 2, 3, 4].map((index) => ({ type: 'EntryNormal', term: 1, index, data: undefined, typeSet: false }));
    handle(from2('MsgApp', { term: 1, entries }));
    const [work] = node.handle(received(2)).work;
    const { durable } = node.handle({ type: 'stored', ticks: 0, thread: work.thread, id: work.id }).node;
    expect(durable).toMatchObject({ last: { term: 2, index: 2 }, snapshot: { term: 2, index: 2 } });
  });

  test('a snapshot that cannot be decoded stops the node', () => {
    const { handle } = started({ asyncStorageWrites });
    const { node } = handle(received(9, Uint8Array.of(255)));
    expect(node?.health).toBe('stopped');
    expect(JSON.stringify(node?.failure)).toContain('the snapshot at 9 cannot be read');
  });
});

describe('crashing', () => {
  test('a crash reports what it lost, and the node ignores input until it starts again', () => {
    const { node } = started();
    node.handle(append(1, 1));
    const { facts, node: view } = node.handle(POWER_CUT);
    expect(facts).toMatchObject([{ type: 'Crashed', keptOps: 0 }]);
    expect(facts[0].lostBytes).toBeGreaterThan(0);
    expect(view).toMatchObject({ health: 'down', failure: undefined, log: { entries: [] } });
    expect(node.handle(append(1, 1))).toMatchObject({ messages: [], work: [], wakeIn: 0 });
  });

  test('a fail-stop discards unsent messages and unsynced writes', () => {
    const { node } = leader();
    node.handle(put(1));
    const failure = { code: 'disk-lost' } as const;
    expect(node.stop(failure)).toMatchObject({ messages: [], facts: [{ type: 'Stopped', failure }], node: { health: 'stopped', failure } });
    expect(ofType(node.handle(START), 'Recovered')).toMatchObject([{ last: { index: 1 } }]);
  });

  test.each([
    [[], false],
    [['M39'], true],
  ])('a node that is down shows its damaged log as a restart with the broken rules %j would read it', (rules, isRead) => {
    const { commit, handle } = leader({ brokenRules: rules });
    for (let i = 0; i < 8; i++) commit();
    handle(POWER_CUT);
    const { node } = handle({ type: 'disk', ticks: 0, op: { type: 'damage', where: 'middle', bit: 3 } });
    expect(node?.durable?.term === 1).toBe(isRead);
    expect(handle(START).node?.health).toBe(isRead ? 'up' : 'stopped');
  });

  test('a node without a readable disk shows an empty log', () => {
    const { handle } = leader();
    handle(POWER_CUT);
    const { node } = handle({ type: 'disk', ticks: 0, op: { type: 'lose' } });
    expect(node).toMatchObject({ durable: { term: 0, last: { index: 0 } }, log: { from: 1, entries: [] } });
  });
});
