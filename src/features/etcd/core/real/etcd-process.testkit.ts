/** The one launcher of a real etcd, for tests, benchmarks and staged incidents. */
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { env } from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '#testkit/free-port';

/** Leaves out the user's ETCD_… and proxy variables. Go's own resolver rejects a malformed name without asking a name server. */
const ENV = { PATH: env.PATH, ETCDCTL_API: '3', ETCD_UNSUPPORTED_ARCH: 'arm64', GODEBUG: 'netdns=go' };
const TIMEOUT = 90_000;

export interface Output {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

export interface MemberPorts {
  readonly client: number;
  readonly peer: number;
}

export interface MemberOptions {
  readonly name: string;
  readonly ports: MemberPorts;
  /** The folder in which the member creates its data directory. */
  readonly folder: string;
  /** The folder that holds `etcd` and `etcdctl`. By default they are found on the PATH. */
  readonly programs?: string;
  readonly peerScheme?: 'http' | 'https';
}

export function isEtcdInstalled(): boolean {
  return ['etcd', 'etcdctl'].every((program) => spawnSync(program, ['--help'], { env: ENV }).error === undefined);
}

export async function freePorts(): Promise<MemberPorts> {
  return { client: await freePort(), peer: await freePort() };
}

/** Asks again until `isDone` is true. `what` names the wait in the error. */
export async function eventually(what: string, isDone: () => boolean | Promise<boolean>, pause = 50): Promise<void> {
  for (const end = Date.now() + TIMEOUT; !(await isDone()); await sleep(pause)) {
    if (Date.now() > end) throw new Error(`timed out: ${what}`);
  }
}

export function runProgram(program: string, args: readonly string[], input = ''): Promise<Output> {
  return new Promise((resolve) => {
    const child = execFile(program, args, { env: ENV, maxBuffer: 2 ** 26, timeout: TIMEOUT }, (_, stdout, stderr) =>
      resolve({ stdout, stderr, exit: child.exitCode ?? -1 }),
    );
    // The program may exit without reading its input.
    child.stdin?.on('error', () => {}).end(input);
  });
}

/**
 * A member of a real etcd cluster, which can be stopped and started again.
 *
 * Invariant: the server and every client are given this member's own loopback ports. Nothing falls back to etcd's default ports,
 * where the user's own server may listen.
 */
export class EtcdProcess {
  readonly name: string;
  readonly clientPort: number;
  readonly peerPort: number;
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly dataDir: string;
  /** The member's log, across all of its restarts. */
  log = '';
  readonly #folder: string;
  readonly #programs: string;
  #process: ChildProcess | undefined;

  constructor({ name, ports, folder, programs = '', peerScheme = 'http' }: MemberOptions) {
    this.name = name;
    this.clientPort = ports.client;
    this.peerPort = ports.peer;
    this.clientUrl = `http://127.0.0.1:${ports.client}`;
    this.peerUrl = `${peerScheme}://127.0.0.1:${ports.peer}`;
    this.dataDir = join(folder, name);
    this.#folder = folder;
    this.#programs = programs;
  }

  get isRunning(): boolean {
    return this.#process?.exitCode === null && this.#process.signalCode === null;
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /** The flags that `etcd` and `snapshot restore` share, by name. */
  identityFlags(cluster: readonly EtcdProcess[] = [this]): Readonly<Record<string, string>> {
    const members = cluster.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
    return { name: this.name, 'data-dir': this.dataDir, 'initial-advertise-peer-urls': this.peerUrl, 'initial-cluster': members };
  }

  /** The same flags as arguments. */
  identity(cluster: readonly EtcdProcess[] = [this]): readonly string[] {
    return Object.entries(this.identityFlags(cluster)).flatMap(([name, value]) => [`--${name}`, value]);
  }

  /** Starts the process, and does not wait for it. A flag in `flags` replaces the usual flag of that name. */
  launch(flags: readonly string[], cluster: readonly EtcdProcess[]): void {
    const { clientUrl, peerUrl } = this;
    const urls = ['--listen-client-urls', clientUrl, '--advertise-client-urls', clientUrl, '--listen-peer-urls', peerUrl];
    const usual = [...this.identity(cluster), ...urls];
    const isReplaced = (name: string | undefined): boolean => flags.some((flag) => flag.split('=')[0] === name);
    const kept = usual.filter((_, place) => !isReplaced(usual[place - (place % 2)]));
    this.#process = spawn(join(this.#programs, 'etcd'), [...kept, ...flags], { env: ENV, cwd: this.#folder });
    for (const stream of [this.#process.stdout, this.#process.stderr]) {
      stream?.on('data', (text) => {
        this.log += text;
      });
    }
  }

  /** Resolves when the member serves linearizable reads, or serializable ones if it is a learner. */
  serving(isLearner = false): Promise<void> {
    return eventually(`${this.name} serves clients`, () => {
      if (!this.isRunning) throw new Error(`${this.name} has stopped:\n${this.log.slice(-2_000)}`);
      return this.call('kv/range', { key: 'AA==', serializable: isLearner }, 2_000).then(Boolean, () => false);
    });
  }

  signal(signal: NodeJS.Signals): void {
    this.#process?.kill(signal);
  }

  exited(): Promise<void> {
    return eventually(`${this.name} exits`, () => !this.isRunning, 5);
  }

  stop(signal: 'SIGTERM' | 'SIGKILL' = 'SIGKILL'): Promise<void> {
    this.signal(signal);
    return this.exited();
  }

  /** Calls the JSON gateway. Rejects if etcd answers with an error. */
  async call<T>(path: string, request: object, timeout = 60_000): Promise<T> {
    const options = { method: 'POST', body: JSON.stringify(request), signal: AbortSignal.timeout(timeout) };
    const response = await fetch(`${this.clientUrl}/v3/${path}`, options);
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as T;
  }

  etcdctl(args: readonly string[], input = ''): Promise<Output> {
    return runProgram(join(this.#programs, 'etcdctl'), ['--endpoints', this.clientUrl, ...args], input);
  }
}
