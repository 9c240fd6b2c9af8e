/** A real etcd cluster on free loopback ports, with the operations that staged incidents and their repairs need. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { EtcdProcess, eventually, freePorts, type MemberPorts, runProgram } from '#testkit/features/etcd/core/real/etcd-process';

export interface Installation {
  /** The folder that holds `etcd` and `etcdctl`. */
  readonly folder: string;
  /** Whether etcd 3.4 writes its text format instead of JSON. */
  readonly isText: boolean;
}

/** Flags by name. They replace the member's usual ones. */
export type Flags = Readonly<Record<string, string>>;

export class Member extends EtcdProcess {
  readonly #installation: Installation;

  constructor(name: string, ports: MemberPorts, folder: string, installation: Installation) {
    super({ name, ports, folder, programs: resolve(installation.folder) });
    this.#installation = installation;
  }

  start(members: readonly Member[], flags: Flags = {}): void {
    const logger = this.#installation.isText ? {} : { logger: 'zap' };
    this.launch(argumentsOf({ ...logger, ...flags }), members);
  }

  /** Makes every write beyond this offset of a file fail, until the process ends. */
  async limitFileSize(bytes: number): Promise<void> {
    const printed = await output('/usr/bin/prlimit', [`--pid=${this.pid}`, `--fsize=${bytes}`]);
    if (printed === undefined) throw new Error('prlimit failed');
  }

  logs(words: RegExp): Promise<void> {
    return eventually(`${this.name} logs ${words}`, () => words.test(this.log));
  }

  wipe(): void {
    rmSync(this.dataDir, { recursive: true, force: true });
  }

  /** Resolves with the standard output, or with undefined if the command fails. */
  async tryCtl(...args: readonly string[]): Promise<string | undefined> {
    const { stdout, exit } = await this.etcdctl(args);
    return exit === 0 ? stdout : undefined;
  }

  /** Repeats the command until it succeeds: etcd refuses a membership change for some seconds after a member has connected. */
  async ctl(...args: readonly string[]): Promise<string> {
    let printed: string | undefined;
    await eventually(
      `etcdctl ${args.join(' ')} at ${this.name}`,
      async () => {
        printed = await this.tryCtl(...args);
        return printed !== undefined;
      },
      200,
    );
    return printed ?? '';
  }

  async restore(snapshot: string, members: readonly Member[], ...flags: readonly string[]): Promise<void> {
    this.wipe();
    const args = ['snapshot', 'restore', snapshot, ...this.identity(members), ...flags];
    const etcdutl = join(this.#installation.folder, 'etcdutl');
    if ((await (existsSync(etcdutl) ? output(etcdutl, args) : this.tryCtl(...args))) === undefined) throw new Error('the restore failed');
  }

  /** Calls the JSON gateway, and returns whether it succeeded. */
  tryCall(path: string, request: object): Promise<boolean> {
    return this.call(path, request).then(Boolean, () => false);
  }
}

const argumentsOf = (flags: Flags): string[] => Object.entries(flags).map(([name, value]) => `--${name}=${value}`);

export async function output(program: string, args: readonly string[]): Promise<string | undefined> {
  const { stdout, exit } = await runProgram(program, args);
  return exit === 0 ? stdout : undefined;
}

export class Cluster {
  readonly folder = mkdtempSync(join(tmpdir(), 'flotilla-incident-'));
  readonly all: Member[] = [];
  /** The members that must serve all acknowledged keys after a repair. */
  members: readonly Member[] = [];
  /** The acknowledged keys. Each key is also its value. */
  keys: string[] = [];
  readonly #installation: Installation;

  constructor(installation: Installation) {
    this.#installation = installation;
  }

  async create(): Promise<Member> {
    const member = new Member(`m${this.all.length + 1}`, await freePorts(), this.folder, this.#installation);
    this.all.push(member);
    return member;
  }

  /** Starts a new cluster and writes some keys. Returns its members, the leader first. */
  async start(size: 1, flags?: Flags): Promise<[Member]>;
  async start(size: 3, flags?: Flags): Promise<[Member, Member, Member]>;
  async start(size: number, flags: Flags = {}): Promise<Member[]> {
    for (let i = 0; i < size; i++) await this.create();
    this.members = [...this.all];
    for (const member of this.members) member.start(this.members, flags);
    for (const member of this.members) await this.write(member);
    // etcd counts a peer as healthy after five seconds.
    await sleep(size > 1 ? 5_000 : 1_000);
    const leaders = await this.leaders();
    return this.members.toSorted((a, b) => Number(leaders.includes(b)) - Number(leaders.includes(a)));
  }

  /** The running members that call themselves leader. */
  async leaders(): Promise<readonly Member[]> {
    const running = this.all.filter(({ isRunning }) => isRunning);
    const states = await Promise.all(running.map((member) => member.tryCtl('endpoint', 'status')));
    return running.filter((_, i) => states[i]?.includes(', true, false, '));
  }

  async write(at: Member): Promise<void> {
    const key = `key-${this.keys.length}`;
    await at.ctl('put', key, key);
    this.keys.push(key);
  }

  async remove(member: Member, at: Member): Promise<void> {
    const row = (await at.ctl('member', 'list')).split('\n').find((line) => line.includes(`${member.peerUrl},`));
    await at.ctl('member', 'remove', row?.split(',')[0] ?? '');
    this.members = this.members.filter((each) => each !== member);
  }

  async add(member: Member, at: Member): Promise<void> {
    await at.ctl('member', 'add', member.name, `--peer-urls=${member.peerUrl}`);
    this.members = [...this.members, member];
  }

  /** Starts a member that has been added, with an empty data directory. */
  async join(member: Member): Promise<void> {
    member.wipe();
    member.start(this.members, { 'initial-cluster-state': 'existing' });
    await member.ctl('endpoint', 'status');
  }

  async replace(member: Member, at: Member): Promise<void> {
    await member.stop('SIGTERM');
    await this.remove(member, at);
    await this.add(member, at);
    await this.join(member);
  }

  async force(member: Member): Promise<void> {
    await member.stop('SIGTERM');
    member.start([member], { 'force-new-cluster': 'true' });
    this.members = [member];
    await this.write(member);
  }

  /** Throws unless every member accepts a write and has every acknowledged key. */
  async verify(): Promise<void> {
    for (const member of this.members) await this.write(member);
    for (const member of this.members) {
      const values = (await member.ctl('get', '--prefix', 'key-', '--print-value-only')).split('\n');
      const lost = this.keys.filter((key) => !values.includes(key));
      if (lost.length > 0) throw new Error(`${member.name} has lost ${lost.join(', ')}`);
    }
  }

  /** Replaces this machine's paths and the members' ports by neutral ones. */
  neutral(text: string): string {
    const hosts = new Map(
      this.all.flatMap(({ clientPort, peerPort }, i): [string, string][] => [
        [`127.0.0.1:${clientPort}`, `192.0.2.1${i + 1}:2379`],
        [`127.0.0.1:${peerPort}`, `192.0.2.1${i + 1}:2380`],
      ]),
    );
    return text
      .replace(/127\.0\.0\.1:\d+/g, (address) => hosts.get(address) ?? address)
      .replaceAll(this.folder, '/var/lib/etcd')
      .replaceAll(join(this.#installation.folder, 'etcd'), '/usr/bin/etcd')
      .replace(/(?<=\t|\\t)\/\S*?\/(?=[\w.@-]+\/[\w.-]+\.(?:go|s):\d)/g, '');
  }

  async close(): Promise<void> {
    await Promise.all(this.all.map((member) => member.stop()));
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
