/** Kinds of incidents that were once told wrongly, each cut down to the lines that matter. */
import { expect, test } from 'vitest';
import { elected, follows, LEADER_KILLED, lost, served, started, voted } from '../incident.testkit.ts';
import { A, B, C, codesOf, factsOf, NOON, runOf, zap } from '../lines.testkit.ts';
import { SECOND } from '../time.ts';
import { diagnose } from './index.ts';

type Files = Readonly<Record<string, readonly string[]>>;

/** m1 leads from the first second on. */
const HEALTHY: Files = {
  'm1.log': [...started(0, 'm1', A), ...elected(1, A, B, 2), served(1.1, 'm1', A)],
  'm2.log': [...started(0, 'm2', B), ...voted(1.01, B, A, 2), served(1.1, 'm2', B)],
  'm3.log': [...started(0, 'm3', C), follows(1.03, C, A, 2), served(1.1, 'm3', C)],
};

/** With more lines at the end of some files. */
const withLines = (files: Files, more: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, lines]) => [name, [...lines, ...(more[name] ?? [])]]));

const findingsOf = (files: Files) =>
  diagnose(runOf(files)).map(({ code, members, count }) => ({ code, who: members.map(({ label }) => label), count }));

const slow = (at: number, id: string) => zap(at, 'slow fdatasync', { 'local-member-id': id, took: '1.2s' });

test('a slow disk that cost no leadership comes behind what did', () => {
  const files = withLines(LEADER_KILLED, { 'm2.log': [30, 40, 50].map((at) => slow(at, B)) });
  expect(codesOf(runOf(files))).toEqual(['leader-died', 'disk-stalled']);
  expect(codesOf(runOf(withLines(HEALTHY, { 'm2.log': [30, 40, 50].map((at) => slow(at, B)) })))).toEqual(['disk-stalled']);
  // While a cluster starts, its disks are busy.
  expect(codesOf(runOf(withLines(HEALTHY, { 'm2.log': [0.2, 0.4, 0.6].map((at) => slow(at, B)) })))).toEqual(['healthy-start']);
});

test('a disk without room ends a member, and its log says why', () => {
  const error = 'write /var/lib/etcd/member/snap/db: no space left on device';
  const files = withLines(HEALTHY, { 'm3.log': [zap(9, 'failed to commit tx', { error }).replace('"info"', '"fatal"')] });
  const [finding] = diagnose(runOf(files));
  expect(finding).toMatchObject({ code: 'disk-error', reason: 'no space left on device' });
});

const campaigns = (id: string, terms: readonly number[]) => terms.map((at) => zap(at, `${id} is starting a new election at term 2`));

test('a follower that learns of a higher term was not deposed', () => {
  const learns = (id: string) => [zap(20, `${id} [term: 2] received a MsgPreVoteResp message with higher term from ${C} [term: 9]`)];
  const follower = zap(1, `${B} became follower at term 2`);
  const files = (id: string, name: string) =>
    withLines(
      { ...HEALTHY, 'm2.log': [follower, ...(HEALTHY['m2.log'] ?? [])] },
      { 'm3.log': campaigns(C, [5, 7, 9, 11, 13]), [name]: learns(id) },
    );
  expect(codesOf(runOf(files(B, 'm2.log')))).toEqual(['member-cut-off']);
  expect(codesOf(runOf(files(A, 'm1.log')))).toContain('term-inflation');
});

test('all that are cut off at the same time are named', () => {
  const files = withLines(HEALTHY, { 'm2.log': campaigns(B, [5, 7, 9]), 'm3.log': campaigns(C, [6, 8, 10]) });
  expect(findingsOf(files)[0]).toMatchObject({ code: 'member-cut-off', who: ['m2', 'm3'] });
});

test('after a power cut all members were down, and ended when the last one did', () => {
  const again = (name: string, id: string) => started(30, name, id, 2);
  const files = withLines(HEALTHY, {
    'm1.log': again('m1', A),
    'm2.log': [zap(20, 'apply request took too long'), ...again('m2', B)],
    'm3.log': again('m3', C),
  });
  const run = runOf(files);
  expect(diagnose(run)[0]).toMatchObject({ code: 'quorum-lost', count: 3, members: [{ label: 'm1' }, { label: 'm2' }, { label: 'm3' }] });
  expect(run.lifetimes.map(([lifetime]) => ((lifetime?.to ?? 0) - NOON) / SECOND)).toEqual([20, 20, 20]);
});

test('a member that ends again and again is told, though the leader stays', () => {
  const files = withLines(HEALTHY, {
    'm1.log': [lost(10, A, C), lost(20, A, C)],
    'm2.log': [lost(10, B, C), lost(20, B, C)],
    'm3.log': [...started(12, 'm3', C, 2), ...started(22, 'm3', C, 2)],
  });
  expect(findingsOf(files)).toEqual([{ code: 'member-died', who: ['m3'], count: 2 }]);
});

const warn = (at: number, msg: string, fields: Readonly<Record<string, string>> = {}) => zap(at, msg, fields).replace('"info"', '"warn"');
const START = 'simple token is not cryptographically signed';
const LATE = 'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk';

test('where only warnings are written, a leader is known by its late heartbeats', () => {
  const run = runOf({
    'm1.log': [warn(0, START), lost(-1, A, B), warn(5, LATE, { 'local-member-id': A, 'exceeded-duration': '900ms' }), warn(20, START)],
    'm2.log': [warn(0, START), lost(8, B, A)],
    'm3.log': [warn(0, START), lost(8, C, A)],
  });
  expect(run.leaderPeriods).toEqual([]);
  expect(codesOf(run)).toEqual(['leader-died']);
});

test('one probe of a clock may be a pause of its machine; two are a clock', () => {
  const probe = (at: number) => zap(at, 'prober found high clock drift', { 'remote-peer-id': C, 'clock-drift': '2.8s' });
  const codes = (...probes: readonly string[]) =>
    codesOf(runOf({ 'm1.log': [...started(0, 'm1', A), follows(1, A, B, 2), served(2, 'm1', A), ...probes] }));
  expect(codes(probe(5))).toEqual([]);
  expect(codes(probe(5), probe(35))).toEqual(['clock-difference']);
});

test('a cluster of its own may have the same members and another token', () => {
  const start = (name: string, token: string) =>
    zap(0, 'starting an etcd server', {
      name,
      'initial-cluster': 'm1=http://a:1,m2=http://b:1,m3=http://c:1',
      'initial-cluster-token': token,
    });
  const refused = Array.from({ length: 30 }, (_, i) => zap(1 + i, 'request cluster ID mismatch', { 'remote-peer-id': C }));
  const files = { 'm1.log': [start('m1', 'one'), ...refused], 'm2.log': [start('m2', 'one')], 'm3.log': [start('m3', 'other')] };
  expect(findingsOf(files)[0]).toMatchObject({ code: 'cluster-id-mismatch', who: ['m3'] });
});

test('a leader that stood still, was replaced, and was then killed: its pause ends with its process', () => {
  const late = zap(15, LATE, { 'local-member-id': A, 'exceeded-duration': '4s' });
  const files = (...more: readonly string[]) => ({
    'm1.log': [...(HEALTHY['m1.log'] ?? []), zap(9, 'apply request took too long'), ...more],
    'm2.log': [...(HEALTHY['m2.log'] ?? []), ...voted(11.51, B, C, 3), lost(20, B, A), zap(50, 'apply request took too long')],
    'm3.log': [...(HEALTHY['m3.log'] ?? []), ...elected(11.5, C, B, 3), lost(20, C, A), zap(50, 'apply request took too long')],
  });
  const [killed] = diagnose(runOf(files(...started(40, 'm1', A, 2))));
  expect([killed?.code, Math.round((killed?.span ?? 0) / SECOND)]).toEqual(['leader-stalled', 9]);
  // Its heartbeats were late, and it was replaced for that.
  const woken = files(late, zap(15, `${A} became follower at term 3`), follows(15, A, C, 3));
  const stays = {
    ...woken,
    'm2.log': woken['m2.log'].filter((line) => !line.includes('lost TCP')),
    'm3.log': woken['m3.log'].filter((line) => !line.includes('lost TCP')),
  };
  expect(codesOf(runOf(stays))).toEqual(['leader-stalled']);
});

test('where a majority stood still with its leader, the others were not cut off', () => {
  const late = zap(15, LATE, { 'local-member-id': A, 'exceeded-duration': '9s' });
  const files = withLines(HEALTHY, { 'm1.log': [late], 'm3.log': campaigns(C, [7, 9, 11, 13]) });
  expect(findingsOf(files)).toEqual([{ code: 'leader-stalled', who: ['m1'], count: 1 }]);
});

test('where a majority stood still, its leader was not cut off; who is cut off asks for votes', () => {
  const steps = zap(12, `${A} stepped down to follower since quorum is not active`);
  const wakes = (at: number, id: string) => zap(at, `raft.node: ${id} lost leader ${A} at term 2`);
  const files = (at: number) =>
    withLines(HEALTHY, {
      'm1.log': [steps, wakes(12, A), ...voted(21, A, B, 3)],
      'm2.log': [zap(1, `${B} became follower at term 2`), zap(10, 'apply request took too long'), wakes(at, B), ...elected(21, B, A, 3)],
      'm3.log': [zap(1, `${C} became follower at term 2`), zap(10, 'apply request took too long'), wakes(at, C), follows(21, C, B, 3)],
    });
  expect(findingsOf(files(20))).toEqual([{ code: 'quorum-lost', who: ['m2', 'm3'], count: 3 }]);
  expect(findingsOf(files(12.5))[0]).toMatchObject({ code: 'leader-cut-off' });
});

test('a leader without a log that asks for votes when it is back had been cut off', () => {
  const refuses = zap(30, `${B} [logterm: 3, index: 9, vote: ${C}] rejected MsgPreVote from ${A} [logterm: 2, index: 5] at term 3`);
  const files = (...more: readonly string[]) => ({
    'm2.log': [...(HEALTHY['m2.log'] ?? []), zap(11.4, `raft.node: ${B} lost leader ${A} at term 3`), ...voted(11.51, B, C, 3), ...more],
    'm3.log': [...(HEALTHY['m3.log'] ?? []), zap(11.4, `raft.node: ${C} lost leader ${A} at term 3`), ...elected(11.5, C, B, 3)],
  });
  expect(findingsOf(files(refuses))).toEqual([{ code: 'leader-cut-off', who: ['m1', 'm3'], count: 1 }]);
  // Else it may have stood still, and only its log would tell.
  const [finding] = diagnose(runOf(files()));
  expect([finding?.code, finding?.wouldTell?.map(({ label }) => label)]).toEqual(['leader-stalled', ['m1']]);
});

test('a leader that was stopped for good handed over, and is missed', () => {
  const files = withLines(HEALTHY, {
    'm1.log': [
      zap(9, 'received signal; shutting down', { signal: 'terminated' }),
      zap(9, `${A} [term 2] starts to transfer leadership to ${C}`),
    ],
    'm2.log': voted(9.01, B, C, 3),
    'm3.log': elected(9, C, B, 3),
  });
  expect(codesOf(runOf(files))).toEqual(['member-died', 'leadership-transferred']);
});

test('a transfer of leadership is known by either side', () => {
  const asked = zap(9, `${C} [term 2] received MsgTimeoutNow from ${A} and starts an election at once.`);
  const { 'm1.log': _, ...others } = withLines(HEALTHY, { 'm2.log': voted(9.01, B, C, 3), 'm3.log': [asked, ...elected(9.01, C, B, 3)] });
  expect(findingsOf(others)[0]).toMatchObject({ code: 'leadership-transferred', who: ['m1', 'm3'] });
});

test('who was dead itself is no witness that a leader lived', () => {
  // m2 dies first and comes back last; only m3 sees the end of m1.
  const files = withLines(HEALTHY, {
    'm1.log': [lost(8, A, B)],
    'm2.log': started(30, 'm2', B, 2),
    'm3.log': [lost(8, C, B), lost(12, C, A), zap(40, 'apply request took too long')],
  });
  expect(runOf(files).lifetimes[0]?.map(({ how }) => how)).toEqual(['killed']);
  expect(codesOf(runOf(files))[0]).toBe('quorum-lost');
});

test('a log of warnings names a member without a log where it cannot be reached', () => {
  const { missing } = runOf({ 'm1.log': [warn(0, START), lost(8, A, B)], 'm2.log': [warn(0, START), lost(8, B, C)] });
  expect(missing.map(({ ids }) => ids)).toEqual([[C]]);
});

test('a member that joins a cluster of one is news, also after the next election', () => {
  const only = 'voters=(1264876117197094953)';
  const both = 'voters=(1264876117197094953 4388133876583066176)';
  const configured = (at: number, id: string, voters: string) => zap(at, `${id} switched to configuration ${voters}`);
  const begins = (at: number, id: string) =>
    zap(at, `newRaft ${id} [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`);
  const files = {
    'm1.log': [
      begins(0, A),
      configured(0, A, only),
      ...elected(1, A, A, 2),
      served(1.1, 'm1', A),
      configured(9, A, both),
      ...elected(20, A, B, 3),
    ],
    'm2.log': [begins(10, B), configured(20, B, only), configured(20, B, both), follows(20.1, B, A, 3), served(20.2, 'm2', B)],
  };
  expect(findingsOf(files)).toContainEqual({ code: 'membership-changed', who: ['m2'], count: undefined });
});

test('a member without a log that was paused for long closes old connections and makes new ones: it was not killed', () => {
  const made = (at: number, id: string) =>
    zap(at, 'established TCP streaming connection with remote peer', { 'local-member-id': id, 'remote-peer-id': C });
  const wakes = (id: string) => [made(40, id), lost(40.1, id, C), made(40.13, id), zap(60, 'apply request took too long')];
  const { 'm3.log': _, ...others } = withLines(HEALTHY, { 'm1.log': wakes(A), 'm2.log': wakes(B) });
  const run = runOf(others);
  expect(run.lifetimes.flat().filter(({ how }) => how !== undefined)).toEqual([]);
  expect(codesOf(run)).toEqual([]);
});

test('a member without a log is known by those who miss it: by all of them, or by the leader alone', () => {
  const silent = (at: number, id: string) =>
    zap(at, 'lost TCP streaming connection with remote peer', {
      'local-member-id': id,
      'remote-peer-id': C,
      error: 'read tcp: i/o timeout',
    });
  const { 'm3.log': _missing, ...present } = HEALTHY;
  const more = { 'm1.log': [silent(9, A), zap(30, 'apply request took too long')], 'm2.log': [zap(30, 'apply request took too long')] };
  expect(findingsOf(withLines(present, more))[0]).toEqual({ code: 'link-cut', who: ['m3', 'm1'], count: 1 });
  const byAll = withLines(withLines(present, { 'm2.log': [silent(9.1, B)] }), more);
  expect(findingsOf(byAll)[0]).toEqual({ code: 'member-cut-off', who: ['m3'], count: 1 });
});

test('when a member was gone and the leader stood still, there was no majority', () => {
  const late = zap(28, LATE, { 'local-member-id': A, 'exceeded-duration': '8s' });
  const files = withLines(HEALTHY, {
    'm1.log': [
      lost(10, A, C),
      zap(19, 'apply request took too long'),
      late,
      zap(28, `${A} became follower at term 3`),
      follows(28.2, A, B, 3),
    ],
    'm2.log': [
      lost(10, B, C),
      zap(20.5, `raft.node: ${B} lost leader ${A} at term 3`),
      ...elected(28, B, A, 3),
      zap(60, 'apply request took too long'),
    ],
  });
  expect(findingsOf(files)[0]).toEqual({ code: 'quorum-lost', who: ['m1', 'm3'], count: 3 });
});

test('what the logs end with comes behind what happened before', () => {
  const files = withLines(HEALTHY, { 'm2.log': [lost(60, B, A)], 'm3.log': [...campaigns(C, [5, 7, 9, 11]), lost(60, C, A)] });
  expect(codesOf(runOf(files))).toEqual(['member-cut-off', 'leader-died']);
});

test('a member whose certificates do not fit refuses the others; a client with a wrong one is no trouble of the cluster', () => {
  const error = 'tls: first record does not look like a TLS handshake';
  const files = (host: string) => {
    const refused = Array.from({ length: 30 }, (_, i) => zap(5 + i / 10, 'rejected connection', { 'remote-addr': `${host}:4298`, error }));
    return withLines(HEALTHY, { 'm1.log': refused });
  };
  expect(findingsOf(files('192.0.2.13'))).toEqual([{ code: 'tls-refused', who: ['m1'], count: 30 }]);
  expect(codesOf(runOf(files('192.0.2.99')))).toEqual(['healthy-start']);
  const text = `2026-12-17 12:00:05.1 I | embed: rejected connection from "192.0.2.13:4298" (error "remote error: tls: bad certificate", ServerName "")`;
  expect(factsOf(text)).toMatchObject([{ type: 'tls-refused', host: '192.0.2.13' }]);
});

const timeouts = (minute, ...peers) =>
  [10, 15].flatMap((second) =>
    peers.map(
      (peer) =>
        `2024-01-10 08:0${minute}:${second}.000000 W | rafthttp: health check for peer ${`b${peer}`.repeat(8)} could not connect: dial tcp 192.0.2.${peer}:2380: i/o timeout`,
    ),
  );

test.each([
  ['one peer', { 'alpha.log': timeouts(0, 2) }, ['192.0.2.2']],
  ['every peer', { 'alpha.log': timeouts(0, 2, 3) }, ['alpha']],
  [
    'two peers that another member has lost too',
    { 'alpha.log': timeouts(0, 2, 3), 'beta.log': timeouts(1, 2, 3) },
    ['192.0.2.2', '192.0.2.3'],
  ],
])('timeouts to %s point at the likeliest fault', (_name, files, who) => {
  expect(findingsOf(files)).toMatchObject([{ code: 'member-cut-off', who }]);
});

test('a clock that differs from those of both peers is named alone', () => {
  const probe = (at, peer) => zap(at, 'prober found high clock drift', { 'remote-peer-id': peer, 'clock-drift': '2.8s' });
  const probes = [5, 35].flatMap((at) => [probe(at, B), probe(at, C)]);
  const findings = diagnose(runOf({ 'm1.log': [...started(0, 'm1', A), follows(1, A, B, 2), served(2, 'm1', A), ...probes] }));
  expect(findings).toMatchObject([{ code: 'clock-difference', members: [{ label: 'm1' }], others: { length: 2 }, proof: { length: 4 } }]);
});
