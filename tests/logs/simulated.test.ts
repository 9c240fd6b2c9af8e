/** The analysis of simulated members' logs: a finding that is shown is true of the simulation, whose every step is known. */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { type Frame, leaderOf } from '#sim';
import { sampleSize } from '#testkit/sample';
import { emptyLab, startedLab, type TestLab } from '../../src/features/etcd/core/conformance/lab.testkit.ts';
import { extendMemberLogs, logFiles } from '../../src/features/etcd/view/index.ts';
import { type Code, type Report, type ReportedFinding, reportOf } from '../../src/features/server-logs/core/index.ts';
import { readTexts } from './recordings.testkit.ts';

const ORIGIN = Date.parse('2010-01-01T00:00:00Z') * 1_000;
const SECOND = 1_000_000;
const THREE = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';
const RUNS = Number(process.env.LOG_RUNS ?? sampleSize(100, 15));

function analyse({ run }: TestLab): Report {
  const { lines } = extendMemberLogs(undefined, (number) => run.frames[number] ?? expect.unreachable(), run.head.number);
  const files = logFiles(lines, run.head.number).map(({ path, text }) => [path, text] as const);
  return reportOf(readTexts(files), undefined, { hasReplay: false });
}

test.each<[Code, string[], (lab: TestLab) => unknown]>([
  ['healthy-start', ['n1'], () => undefined],
  ['leader-died', ['n1'], (lab) => lab.crash(1)],
  ['member-died', ['n2'], (lab) => lab.crash(2)],
  ['quorum-lost', ['n2', 'n3'], (lab) => lab.crash(2, 3)],
  ['leader-cut-off', ['n1'], (lab) => lab.act({ type: 'partition', groups: [[2, 3]] })],
  ['member-cut-off', ['n3'], (lab) => lab.act({ type: 'partition', groups: [[1, 2]] })],
  ['planned-restart', ['n2'], (lab) => lab.ok(2, 'etcd')],
  ['member-data-lost', ['n2'], (lab) => lab.type(2, `pkill etcd; rm -r n2.etcd; etcd ${THREE}`)],
  ['membership-changed', ['n3'], (lab) => lab.ok(1, `etcdctl member remove ${lab.idOf(3)}`)],
  ['cluster-forced', ['n1'], (lab) => [lab.crash(2, 3), lab.elapse(6_000), lab.ok(1, 'etcd --force-new-cluster')]],
  ['no-space', [], (lab) => lab.type(1, 'etcd --quota-backend-bytes 1; sleep 4; etcdctl put a 1')],
  [
    'cluster-restored',
    ['n1', 'n2', 'n3'],
    (lab) => {
      lab.ok(1, 'etcdctl snapshot save b.db');
      for (const node of [1, 2, 3]) lab.ok(node, `pkill etcd; scp n1:b.db c.db; etcdutl snapshot restore c.db --data-dir r ${THREE}`);
      for (const node of [1, 2, 3]) lab.ok(node, 'etcd --data-dir r');
    },
  ],
])('a student causes %s, and the report finds it', (code, members, cause) => {
  const lab = startedLab();
  cause(lab);
  lab.elapse(12_000);
  const [main] = analyse(lab).findings;
  expect(main).toMatchObject({ code, certainty: 'shown' });
  expect(main?.members.slice(0, members.length)).toEqual(members);
});

test('a graceful stop of the leader is found as a planned restart and a planned transfer', () => {
  const lab = startedLab({ faithful: true });
  lab.ok(1, 'etcd');
  lab.elapse(12_000);
  const { findings, unexplained } = analyse(lab);
  expect(findings.map(({ code }) => code).sort()).toEqual(['leadership-transferred', 'planned-restart']);
  expect(unexplained).toEqual([]);
});

test('a certificate name that is not allowed is found, with its reason', () => {
  const lab = startedLab({ faithful: true });
  lab.ok(3, 'etcd --peer-cert-allowed-cn n9');
  lab.elapse(12_000);
  const { findings, unexplained } = analyse(lab);
  expect(findings[0]).toMatchObject({ code: 'tls-refused', members: ['n3'], problem: 'not-allowed', certainty: 'shown' });
  expect(unexplained).toEqual([]);
});

test('members with different tokens log why no write succeeds', () => {
  const lab = emptyLab(2);
  for (const node of [1, 2]) lab.ok(node, `etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380 --initial-cluster-token t${node}`);
  lab.fails(1, 'etcdctl put a 1');
  expect(analyse(lab).findings[0]?.code).toBe('cluster-id-mismatch');
});

/** Applies one to three faults, which may overlap, and repairs some. */
function randomIncident(seed: number): TestLab {
  const random = new Random(seed);
  const size = random.below(3) === 0 ? 5 : 3;
  const lab = startedLab({ voters: size, preVote: random.below(2) === 0 });
  const repairs: (() => unknown)[] = [];
  for (let faults = 1 + random.below(3); faults > 0; faults--) {
    const node = random.below(2) === 0 ? lab.leader || 1 : 1 + random.below(size);
    const { health, paused } = lab.node(node);
    const kind = health === 'up' && !paused ? random.below(7) : -1;
    if (kind === 0 || kind === 1) lab.crash(node);
    if (kind === 2) lab.type(node, 'pkill etcd');
    if (kind >= 0 && kind <= 2) repairs.push(() => lab.act({ type: 'restart', node }));
    if (kind === 3) {
      lab.act({ type: 'partition', groups: [[node]] });
      repairs.push(() => lab.act({ type: 'heal' }));
    }
    if (kind === 4) {
      lab.act({ type: 'pause', node });
      repairs.push(() => lab.act({ type: 'resume', node }));
    }
    if (kind === 5) lab.type(node, `etcdctl move-leader ${lab.serverOf((node % size) + 1)?.config.id.toString(16)}`);
    if (kind === 6) lab.type(node, `etcdctl member remove ${lab.idOf(node)}`);
    lab.elapse(500 + random.below(9_000));
    if (random.below(2) === 0) repairs.shift()?.();
    lab.elapse(random.below(5_000));
  }
  if (random.below(2) === 0) for (const repair of repairs) repair();
  lab.elapse(8_000);
  return lab;
}

/** Whether the simulation agrees with a finding, in the seconds around its beginning. An unlisted code is never true of these faults. */
function isTrue({ code, members, from, others }: ReportedFinding, frames: readonly Frame[]): boolean {
  const at = from - ORIGIN;
  const ids = members.map((label) => Number(label.slice(1)));
  const [first = 0, second = 0] = ids;
  const within = (before: number, after: number) =>
    frames.filter(({ time }) => time >= at - before * SECOND && time <= at + after * SECOND);
  const near = within(3, 3);
  const node = (frame: Frame, id: number) => frame.nodes[id - 1] ?? expect.unreachable();
  const isCut = (frame: Frame, id: number) => frame.links.some((link) => link.cut && link.from === id);
  const isAway = (frame: Frame, id: number) => node(frame, id).health !== 'up' || node(frame, id).paused;
  const had = (id: number, type: string) =>
    frames.some(({ event, facts }) => 'node' in event && event.node === id && facts.some((fact) => fact.type === type));
  const crashed = (id: number) =>
    had(id, 'Crashed') && frames.some((frame) => frame.time <= at + 30 * SECOND && node(frame, id).health !== 'up');
  const led = (id: number) => frames.some((frame) => frame.time <= at && node(frame, id).state === 'StateLeader');
  const removed = (id: number) =>
    frames.some((frame) => frame.nodes.some(({ conf, health }) => health === 'up' && conf.voters.length > 0 && !conf.voters.includes(id)));
  switch (code) {
    case 'healthy-start':
      return frames.every((frame) => frame.time < at + SECOND || leaderOf(frame)?.id === first);
    case 'leader-died':
      return led(first) && crashed(first);
    case 'member-died':
      return frames.some((frame) => frame.time > at - 3 * SECOND && node(frame, first).health !== 'up');
    case 'quorum-lost':
      return (
        others.length === 0 &&
        near.some(
          (frame) =>
            ids.every((id) => isAway(frame, id)) && 2 * ids.length >= Math.min(...frame.nodes.map(({ conf }) => conf.voters.length || 9)),
        )
      );
    case 'leader-cut-off':
      return led(first) && near.some((frame) => isCut(frame, first));
    case 'member-cut-off':
    case 'link-cut':
      return (
        near.some((frame) => ids.every((id) => isCut(frame, id))) &&
        (code === 'member-cut-off' || near.some((frame) => frame.links.length === 2))
      );
    case 'leader-stalled':
      return led(first) && near.some((frame) => node(frame, first).paused);
    case 'overloaded':
      return frames.some((frame) => node(frame, first).paused);
    case 'term-inflation':
      return led(second) && near.some((frame) => node(frame, first).term > node(frame, second).term);
    case 'planned-restart':
      return ids.every((id) => frames.some((frame) => node(frame, id).incarnation > 1));
    case 'leadership-transferred':
      return had(first, 'TransferStarted');
    case 'membership-changed':
    case 'member-removed':
      return ids.every(removed);
    case 'unstable-leadership':
      return new Set(frames.map((frame) => leaderOf(frame)?.term)).size > 1;
    default:
      return false;
  }
}

test('in random incidents, every finding that is shown is true', () => {
  const wrong: string[] = [];
  const seen = new Set<Code>();
  for (let seed = 1; seed <= RUNS; seed++) {
    const lab = randomIncident(seed);
    const commands = lab.run.frames.flatMap(({ event, time }) =>
      event.type === 'command' && event.command.type !== 'interrupt' ? `${time / SECOND} ${Object.values(event.command).join(' ')}` : [],
    );
    for (const finding of analyse(lab).findings.filter(({ certainty }) => certainty === 'shown')) {
      seen.add(finding.code);
      if (!isTrue(finding, lab.run.frames))
        wrong.push(`seed ${seed}: ${finding.code} ${finding.members} at ${(finding.from - ORIGIN) / SECOND} after ${commands.join('; ')}`);
    }
  }
  expect(wrong).toEqual([]);
  expect(seen.size).toBeGreaterThanOrEqual(sampleSize(8, 4));
});
