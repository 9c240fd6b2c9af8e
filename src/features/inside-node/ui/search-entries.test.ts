import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { playedPreset } from '#testkit/scenario/played-preset';
import { openTestSession } from '#testkit/session/session';
import { machineOf } from '../core/index.ts';
import { NAMES_EN } from '../text/en/names.ts';
import { identifiersIn } from '../view/etcd-aliases.ts';
import { ETCD_NAMES, fragmentOf } from '../view/etcd-names.ts';
import { CHANNELS, SOURCE } from '../view/index.ts';
import { substepsOf } from './inside.testkit.ts';
import { SEARCH_ENTRIES } from './search-entries.ts';

const ROWS = Object.values(ETCD_NAMES).flat();

/** The page's words for the things that it does not call by etcd's name. */
const SHOWN_AS: Readonly<Record<string, string>> = {
  raftexample: 'PUT answers',
  StateProbe: 'Probe',
  RejectHint: 'rejects',
  maybeTriggerSnapshot: 'has taken a snapshot',
  StateReplicate: 'Replicate',
  Inflights: 'window',
  abortLeaderTransfer: 'aborted',
  ReadOnlyLeaseBased: 'Served immediately',
  Lookup: 'stale GET',
  ConfChangeV2: 'joint',
  mvcc: 'revisions',
  Txn: 'transaction',
  Watch: 'watch delivers',
  LeaseKeepAlive: 'Renewals',
  'concurrency.Mutex': 'lock',
  Compact: 'Compaction',
  Defragment: 'Defragmentation',
  'auto-compaction': 'compacted',
  'initial-cluster': 'from the list',
  'Ready.Snapshot': 'Snapshot up to',
  replayWAL: 'MemoryStorage\\): snapshot up to 4; entries 5',
  RawNode: 'Raft core',
  ConfChangeAddLearnerNode: 'Added as a learner',
  ConfState: 'voters: 1, 2, 3, 4',
  StateSnapshot: 'Snapshot',
  appliedIndex: 'x=1 \\(applied',
  'raftLog.committed': 'commit 2',
  serveChannels: 'Entries entry 1: no-op, entry 2: x=1, entry 3: y=2 \\(synced\\); Messages .* \\(sent',
  bcastAppend: '16 messages',
  MaxUncommittedEntriesSize: 'exceed the limit',
  sendHeartbeat: 'different heartbeats',
  'peer.pick': 'MsgHeartbeatResp 3 → 2 \\(pipeline',
  v3rpc: 'A put',
  longestConnected: 'connected longest',
  'peer-cert-allowed-cn': 'certificate is named',
  'Progress.Match': 'acks of entry 2: 1, 3',
};

test.each(ROWS)('$name opens a step that shows it', async ({ name, preset, step, node, substep }) => {
  const { session } = await openTestSession();
  await SEARCH_ENTRIES.find((entry) => entry.name === name)?.open(session);
  const { cursor, view } = session.store.getState();
  expect([session.scenario().name, cursor]).toEqual([preset, step]);
  const wanted = new RegExp(`\\b${SHOWN_AS[name] ?? name}\\b`);
  if (substep === undefined) {
    const scene = playedPreset(preset).beats.find(({ frame }) => frame === cursor);
    expect(`${scene?.name}: ${scene?.note}`).toMatch(wanted);
  } else {
    expect([view, machineOf(session.frame(cursor))]).toEqual([{ name: 'inside', target: node }, node]);
    expect(session.store.getState().substep).toEqual({ frame: step, at: substep - 1 });
    expect(substepsOf(session, cursor)[substep - 1].lines().join('\n')).toMatch(wanted);
  }
  session.dispose();
});

test('everything that Source lists is a name or an alias', () => {
  const cells = Object.values(SOURCE).flatMap((project) => Object.values(project));
  const listed = [...cells.flatMap(identifiersIn), ...CHANNELS];
  const known = SEARCH_ENTRIES.flatMap(({ name, aliases }) => [name, ...aliases]);
  expect(listed).toEqual(expect.arrayContaining(['serveChannels', 'readCommits', 'EtcdServer.applyAll']));
  expect(listed.filter((identifier) => !known.includes(identifier))).toEqual([]);
});

test.each(['httpKVAPI', 'proposeC', 'confChangeC', 'commitC', 'kvstore'])('%s opens the real raftexample', (name) => {
  expect(playedPreset(ROWS.find((row) => row.name === name).preset).scenario.cluster).toMatchObject({ raftexample: true, faithful: true });
});

test('the manual lists every name in the same order', () => {
  const manual = readFileSync(new URL('../../../../docs/etcd-source.md', import.meta.url), 'utf8');
  expect(ROWS.map(({ name }) => name)).toEqual(Object.keys(NAMES_EN));
  expect(manual.split('\n').filter((line) => line.startsWith('| ['))).toEqual(
    ROWS.map((row) => `| [\`${row.name}\`](http://127.0.0.1:8090/#${fragmentOf(row)}) | ${NAMES_EN[row.name]} |`),
  );
});

test.each(['0', 'x', '-1'])('a link with substep=%s opens its step, with a notice', async (value) => {
  const { session } = await openTestSession();
  await session.openLink(`inside-write?step=29&substep=${value}`);
  expect(session.store.getState()).toMatchObject({ cursor: 29, substep: null, notice: { code: 'link.left-out' } });
  session.dispose();
});
