import { describe, expect, test } from 'vitest';
import { A, B, C, codesOf, runOf, zap } from './lines.testkit.ts';
import type { ObservedRun } from './run.ts';
import { isoTime, SECOND } from './time.ts';

const clockOf = (run: ObservedRun, id: string) => run.clocks[run.members.all.findIndex(({ ids }) => ids.includes(id))];

const VOTERS = 'voters=(1264876117197094953 4388133876583066176 7870041377604380081)';

/** An election that A wins with B's vote; B's clock is ahead by so many seconds. */
const election = (at: number, term: number, ahead = 0) => ({
  a: [
    zap(at, `${A} is starting a new election at term ${term - 1}`),
    zap(at, `${A} became candidate at term ${term}`),
    zap(at, `${A} received MsgVoteResp from ${A} at term ${term}`),
    zap(at, `${A} [logterm: 1, index: 3] sent MsgVote request to ${B} at term ${term}`),
    zap(at, `${A} [logterm: 1, index: 3] sent MsgVote request to ${C} at term ${term}`),
    zap(at + 0.01, `${A} received MsgVoteResp from ${B} at term ${term}`),
    zap(at + 0.01, `${A} became leader at term ${term}`),
    zap(at + 0.01, `raft.node: ${A} elected leader ${A} at term ${term}`),
  ],
  b: [
    zap(at + 0.005 + ahead, `${B} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${A} [logterm: 1, index: 3] at term ${term}`),
    zap(at + 0.02 + ahead, `raft.node: ${B} elected leader ${A} at term ${term}`),
  ],
});

const configured = (id: string) => zap(-1, `${id} switched to configuration ${VOTERS}`);

describe('clocks', () => {
  test('a clock that is wrong is found by votes, and its lines are moved', () => {
    const { a, b } = election(0, 2, 8.4);
    const run = runOf({ 'm1.log': [configured(A), ...a], 'm2.log': b });
    expect(clockOf(run, B)?.ahead).toBeCloseTo(8.4 * SECOND, -4);
    expect(run.members.of(B)?.facts.map(({ at }) => isoTime(at))).toEqual(['2026-12-17T12:00:00.005Z', '2026-12-17T12:00:00.020Z']);
    expect(codesOf(run)).toContain('clock-difference');
  });

  test('a difference within its error moves nothing', () => {
    const { a, b } = election(0, 2, 0.003);
    expect(runOf({ 'm1.log': a, 'm2.log': b }).clocks.map(({ ahead }) => ahead)).toEqual([0, 0, 0]);
  });

  test('another time zone is no wrong clock', () => {
    const { a, b } = election(0, 2);
    const local = b.map((line) => line.replace(/.*"ts":"(\S+?)T12(\S+?)Z".*"msg":"(.*)"\}/, '$1 17$2 I | raft: $3'));
    const run = runOf({ 'm1.log': a, 'm2.log': local });
    expect(clockOf(run, B)).toMatchObject({ ahead: 18_000 * SECOND, zone: 18_000 * SECOND });
    expect(codesOf(run)).not.toContain('clock-difference');
  });
});

describe('who is who', () => {
  const start = (at: number, name: string, id: string) => [
    zap(at, 'starting an etcd server', { name, 'initial-cluster': 'm1=http://192.0.2.11:2380,m2=http://192.0.2.12:2380' }),
    zap(at, `newRaft ${id} [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`),
  ];

  test('a member that was replaced has a new id and the same lane', () => {
    const run = runOf({ 'node-b.log': [...start(0, 'm2', B), ...start(60, 'm2', 'b1ff9c0add5fe7c7')] });
    expect(run.members.all.map(({ label, name, ids }) => ({ label, name, ids }))).toEqual([
      { label: 'node-b', name: 'm2', ids: [B, 'b1ff9c0add5fe7c7'] },
    ]);
  });

  test('members that nobody gave a name are told apart by their ids', () => {
    const run = runOf({ 'a.log': [...start(0, 'default', A), configured(A)], 'b.log': start(0, 'default', B) });
    expect(run.members.all.filter(({ files }) => files.length > 0).map(({ label }) => label)).toEqual(['a', 'b']);
  });

  test('whose log is missing is said, and nothing is called healthy', () => {
    const { a, b } = election(0, 2);
    const run = runOf({ 'm1.log': [configured(A), ...a], 'm2.log': b });
    expect(run.missing.map(({ label }) => label)).toEqual([C]);
    expect(codesOf(run)).toEqual([]);
  });

  test('an empty file, and one with other lines, are no members', () => {
    const run = runOf({
      'm1.log': election(0, 2).a,
      'empty.log': [],
      'other.log': ['Hello', 'May 10 11:22:25 host-0 sshd[1]: session opened'],
    });
    expect(run.members.all.flatMap(({ files, label }) => (files.length > 0 ? [label] : []))).toEqual(['m1']);
  });
});

describe('what happened', () => {
  test('two votes in one term come before everything else', () => {
    const vote = (at: number, candidate: string) =>
      zap(at, `${C} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${candidate} [logterm: 1, index: 3] at term 2`);
    const run = runOf({ 'm1.log': election(0, 2).a, 'm3.log': [vote(0, A), vote(0.1, B)] });
    expect(codesOf(run)[0]).toBe('voted-twice');
  });

  test('a disk that has forgotten entries is found by its next start', () => {
    const starts = (at: number, index: number) =>
      zap(at, `newRaft ${A} [peers: [], term: 3, commit: 9, applied: 0, lastindex: ${index}, lastterm: 3]`);
    expect(codesOf(runOf({ 'm1.log': [starts(0, 60), starts(60, 60)] }))).toEqual(['member-died']);
    expect(codesOf(runOf({ 'm1.log': [starts(0, 60), starts(60, 26)] }))).toEqual(['state-went-back']);
  });

  test('of a leader whose log begins with its restart the others say that it led and ended', () => {
    const lost = (by: string) =>
      zap(10, 'lost TCP streaming connection with remote peer', { 'local-member-id': by, 'remote-peer-id': A, error: 'unexpected EOF' });
    const run = runOf({
      'm1.log': [zap(20, `newRaft ${A} [peers: [], term: 4, commit: 9, applied: 0, lastindex: 9, lastterm: 4]`)],
      'm2.log': [lost(B), zap(11, `raft.node: ${B} lost leader ${A} at term 4`), zap(12, `raft.node: ${B} elected leader ${C} at term 5`)],
      'm3.log': [
        lost(C),
        zap(11.5, `raft.node: ${C} lost leader ${A} at term 4`),
        zap(12, `${C} became leader at term 5`),
        zap(12, `raft.node: ${C} elected leader ${C} at term 5`),
      ],
    });
    expect(run.leaderPeriods.map(({ leader }) => leader?.label)).toEqual(['m1', undefined, 'm3']);
    expect(codesOf(run)).toEqual(['leader-died']);
  });

  test('votes that come after a leader is elected are not counted, and a follower that dies harms nobody', () => {
    const { a, b } = election(0, 2);
    const lost = zap(5, 'lost TCP streaming connection with remote peer', { 'local-member-id': A, 'remote-peer-id': B, error: 'EOF' });
    const run = runOf({
      'm1.log': [configured(A), ...a, lost],
      'm2.log': b,
      'm3.log': [zap(0.02, `raft.node: ${C} elected leader ${A} at term 2`)],
    });
    expect(run.elections.map(({ term, winner, votes }) => [term, winner.label, votes.map(({ label }) => label)])).toEqual([
      [2, 'm1', ['m1', 'm2']],
    ]);
    expect(run.leaderless).toEqual([]);
  });
});
