/**
 * The same seeded commands run on real etcd members and in the simulation that the page runs, and must print the same.
 *
 * The simulation follows etcd 3.6, and Debian ships 3.4. Their known differences are kept out of the comparison:
 * - 3.4 lists members from the local state, so a linearizable read comes first.
 * - 3.4 refuses to add a member while another is down, so members are added to a healthy cluster.
 * - 3.4 has no hash for the revision that was just compacted, so the newest revision is never compacted.
 * - 3.4 has pre-vote off by default; both sides get the flag.
 * - etcdctl 3.6 says "added as learner" where 3.4 says "added".
 * - `endpoint hashkv` has more columns in 3.6; only the hash is compared.
 */
import { env } from 'node:process';
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { emptyLab } from '../conformance/lab.testkit.ts';
import { eventually, type Output, RealMember, skipsRealEtcd } from './real-etcd.testkit.ts';

const SEED = Number(env.FLOTILLA_SEED ?? 1);
const FLAGS = ['--election-timeout=2000', '--heartbeat-interval=100', '--pre-vote=true', '--snapshot-count=20'];
/**
 * A real leader sends no heartbeats during an fsync. If a busy disk delays one beyond the election timeout, the followers elect another
 * leader, and requests fail that succeed in the simulation. A killed process keeps its unsynced writes, so the crashes need no fsync.
 */
const REAL_FLAGS = ['--unsafe-no-fsync'];
const MEMBERS = 4;
/** The simulated machine on which commands are typed. */
const CLIENT = MEMBERS + 1;
/** Milliseconds for an election, and for the five seconds of contact that etcd requires before a membership change. */
const SETTLING = 10_000;
/** etcd refuses a membership change with these until enough time has passed. */
const TOO_EARLY = /unhealthy cluster|in sync with leader/;

/** Removes what differs between two runs of etcd itself: terms, the ids of added members, and remaining lease time. */
function comparable({ stdout, stderr, exit }: Output) {
  const lines = stdout
    .replace('added as learner', 'added')
    .replace(/"(cluster_id|member_id|raft_term)":\d+,?/g, '')
    .replace(/(Member|cluster) +[0-9a-f]+|^[0-9a-f]+(?=, (un)?started)|remaining\(\d+s\)/gm, '*')
    .split('\n');
  return { exit, lines, error: /^Error: .*/m.exec(stderr)?.[0] };
}

/** A real cluster and a simulated one, with the same names and URLs. */
class Twins {
  readonly random = new Random(SEED);
  /** The members that run and serve all requests. */
  voters: readonly RealMember[] = [];
  readonly errors = new Set<string | undefined>();
  private readonly all: readonly RealMember[];
  private readonly lab = emptyLab(CLIENT);

  constructor(all: readonly RealMember[]) {
    this.all = all;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.random.below(choices.length)] as T;
  }

  async start(members: readonly RealMember[], cluster: readonly RealMember[], state: 'new' | 'existing', isLearner = false): Promise<void> {
    const flags = [...FLAGS, `--initial-cluster-state=${state}`];
    await Promise.all(members.map((member) => member.start([...flags, ...REAL_FLAGS], cluster, isLearner)));
    for (const member of members) {
      const line = ['etcd', ...member.identity(cluster), '--advertise-client-urls', member.clientUrl, ...flags].join(' ');
      this.lab.ok(this.nodeOf(member), line);
    }
    if (!isLearner) this.voters = [...this.voters, ...members];
    await this.settle();
  }

  async crash(member: RealMember): Promise<void> {
    await member.stop('SIGKILL');
    this.lab.crash(this.nodeOf(member));
    this.voters = this.voters.filter((each) => each !== member);
  }

  async restart(members: readonly RealMember[]): Promise<void> {
    await Promise.all(members.map((member) => member.start([...FLAGS, ...REAL_FLAGS])));
    for (const member of members) this.lab.act({ type: 'restart', node: this.nodeOf(member) });
    this.voters = [...this.voters, ...members];
    await this.settle();
  }

  async settle(): Promise<void> {
    this.lab.elapse(SETTLING);
    for (const member of this.voters) {
      await eventually(`${member.name} has a leader`, () => member.call('kv/range', { key: 'AA==' }, 2_000).then(Boolean, () => false));
    }
  }

  /** Runs etcdctl on both sides, compares the output, and returns the real one. `lines` are standard input. */
  async etcdctl(command: string, { at = this.pick(this.voters), lines = [] as readonly string[], isSorted = false } = {}): Promise<string> {
    const real = await at.etcdctl(command.split(' '), lines.map((line) => `${line}\n`).join(''));
    const simulated = this.simulate(at, [command, ...lines.map((line) => `< ${line}`)].join('\n'));
    const [ours, theirs] = [comparable(simulated), comparable(real)];
    if (isSorted) for (const side of [ours, theirs]) side.lines.sort();
    expect(ours, `seed ${SEED}, ${at.name}: ${[command, ...lines].join('\n')}`).toEqual(theirs);
    this.errors.add(theirs.error);
    return real.stdout;
  }

  /** Runs `etcdctl member ACTION`, with the id that `subject` has on each side in place of ID. */
  async changeMembers(action: string, subject: RealMember): Promise<void> {
    const at = this.pick(this.voters.filter((member) => member !== subject));
    const withId = (list: string) =>
      `member ${action.replace(
        'ID',
        list
          .split('\n')
          .find((line) => line.includes(`${subject.peerUrl},`))
          ?.split(',')[0] ?? '',
      )}`;
    await this.settle();
    const command = withId((await at.etcdctl(['member', 'list'])).stdout);
    let real: Output = { stdout: '', stderr: '', exit: -1 };
    await eventually(command, async () => {
      real = await at.etcdctl(command.split(' '));
      return !TOO_EARLY.test(real.stderr);
    });
    const [ours, theirs] = [comparable(this.simulate(at, withId(this.simulate(at, 'member list').stdout))), comparable(real)];
    // The rest is a list of flags in the order of the members' ids.
    expect({ ...ours, lines: ours.lines[0] }, command).toEqual({ ...theirs, lines: theirs.lines[0] });
    this.errors.add(theirs.error);
  }

  /** The gateway lets the client choose the id, so it is the same on both sides. */
  async grantLease(id: number): Promise<void> {
    const [at, request] = [this.pick(this.voters), { ID: id, TTL: 3_600 }];
    const isGranted = await at.call('lease/grant', request).then(Boolean, () => false);
    const { exit } = this.lab.type(CLIENT, `curl -sf ${at.clientUrl}/v3/lease/grant -d '${JSON.stringify(request)}'`);
    expect(exit === 0, `grant of lease ${id}`).toBe(isGranted);
  }

  /** All members put the same value at once, so the history does not depend on the order in which the puts arrive. */
  async putAtOnce(bytes: number): Promise<void> {
    const targets = [...this.voters, this.pick(this.voters)];
    const real = await Promise.all(targets.map((member) => member.etcdctl(['put', 'large'], '\0'.repeat(bytes))));
    const jobs = targets.map(({ clientUrl }) =>
      this.lab.begin(CLIENT, `head -c ${bytes} /dev/zero | etcdctl --endpoints ${clientUrl} put large`),
    );
    this.lab.until(() => jobs.every(({ exit }) => exit !== undefined));
    expect(
      jobs.map((job) => comparable({ ...job, exit: job.exit ?? -1 })),
      `puts of ${bytes} bytes`,
    ).toEqual(real.map(comparable));
    for (const output of real) this.errors.add(comparable(output).error);
  }

  /** Every member has the same keys, revisions, members and history as its twin. */
  async compareState(): Promise<void> {
    await this.etcdctl('put mark x');
    for (const at of this.voters) {
      await this.etcdctl('get large --keys-only -w json', { at });
      await this.etcdctl('get k --prefix -w json', { at });
      await this.etcdctl('member list', { at, isSorted: true });
      await this.etcdctl('lease list', { at, isSorted: true });
      const hashOf = ({ stdout }: Output) => stdout.split(', ')[1]?.trim() ?? expect.unreachable();
      expect(hashOf(this.simulate(at, 'endpoint hashkv')), `hash of ${at.name}`).toBe(hashOf(await at.etcdctl(['endpoint', 'hashkv'])));
    }
  }

  async expectRemoved(member: RealMember): Promise<void> {
    this.voters = this.voters.filter((each) => each !== member);
    await eventually(`${member.name} stops`, () => !member.isRunning);
    await this.settle();
    expect(this.lab.serverOf(this.nodeOf(member))).toBeUndefined();
  }

  private simulate(at: RealMember, command: string): Output {
    const { stdout, stderr, exit = -1 } = this.lab.type(CLIENT, `etcdctl --endpoints ${at.clientUrl} ${command}`);
    return { stdout, stderr, exit };
  }

  private nodeOf(member: RealMember): number {
    return this.all.indexOf(member) + 1;
  }
}

async function randomRequests(twins: Twins, count: number): Promise<void> {
  const { random } = twins;
  const key = () => `k${random.below(2)}${random.below(3)}`;
  const lease = () => 1 + random.below(3);
  const revision = async () => Number(/"revision":(\d+)/.exec(await twins.etcdctl('get none -w json'))?.[1]);
  const condition = () => twins.pick([`value("${key()}") = "1"`, `version("${key()}") > "1"`, `mod("${key()}") < "20"`]);
  const requests = [
    () => twins.etcdctl(`put ${key()} ${random.below(3)} --prev-kv`),
    () => twins.etcdctl(`put ${key()} ${random.below(3)} -w json`),
    () => twins.etcdctl(`put ${key()} leased --lease=${lease()}`),
    () => twins.etcdctl(`del ${twins.pick([key(), `k${random.below(2)} --prefix`])} --prev-kv`),
    () => twins.etcdctl('txn', { lines: [condition(), '', `put ${key()} 1`, 'get k --prefix', '', `del ${key()}`, ''] }),
    async () => twins.etcdctl(`get k --prefix --rev=${1 + random.below((await revision()) + 2)} --limit=${random.below(5)} -w json`),
    async () => twins.etcdctl(`compaction --physical ${Math.max(1, (await revision()) - 1 - random.below(12))}`),
    () => twins.grantLease(lease()),
    () => twins.etcdctl(`lease ${twins.pick(['revoke', 'timetolive'])} ${lease()}`),
  ];
  for (let i = 0; i < count; i++) await twins.pick(requests)();
}

test.skipIf(skipsRealEtcd)(
  'real and simulated members answer alike through crashes and membership changes',
  { timeout: 400_000 },
  async () => {
    const members = await Promise.all(Array.from({ length: MEMBERS }, (_, i) => RealMember.create(`n${i + 1}`)));
    const [founders, newcomer] = [members.slice(0, -1), members.at(-1) as RealMember];
    const twins = new Twins(members);
    await twins.start(founders, founders, 'new');
    await twins.grantLease(1);
    await twins.putAtOnce(40 * 1_024);
    await randomRequests(twins, 25);

    const crashed = twins.pick(founders);
    await twins.crash(crashed);
    await twins.settle();
    await randomRequests(twins, 15);
    await twins.putAtOnce(200_000 + twins.random.below(1_200_000));
    await twins.restart([crashed]);
    await twins.compareState();

    await twins.changeMembers(`add twin --peer-urls=${crashed.peerUrl}`, newcomer);
    await twins.changeMembers(`add ${newcomer.name} --learner --peer-urls=${newcomer.peerUrl}`, newcomer);
    await twins.settle();
    await twins.etcdctl('member list', { isSorted: true });
    await twins.start([newcomer], members, 'existing', true);
    await randomRequests(twins, 10);
    await twins.changeMembers('promote ID', newcomer);
    twins.voters = [...twins.voters, newcomer];
    await twins.changeMembers('promote ID', newcomer);
    await twins.putAtOnce(1_600_000);
    await twins.putAtOnce(500_000);

    const removed = twins.pick(founders);
    await twins.changeMembers('remove ID', removed);
    await twins.expectRemoved(removed);
    await randomRequests(twins, 15);

    const remaining = twins.voters;
    for (const member of remaining) await twins.crash(member);
    await twins.restart(remaining);
    await randomRequests(twins, 10);
    await twins.compareState();
    expect([...twins.errors].join()).toMatch(/(?=.*Peer URLs already exists)(?=.*request is too large)(?=.*can only promote a learner)/);
  },
);
