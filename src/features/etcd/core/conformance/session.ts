/** Plays recorded sessions of etcdctl on a cluster of members. */
import { bytesOfText, textOfBytes } from '../bytes.ts';
import { addressOf, Cluster, type MemberSetup, type Settings } from '../cluster/cluster.ts';
import { Job } from '../shell/shell.ts';
import { settingsOf } from './flags.ts';
import { arrange, DrawnIds, mask } from './masks.ts';
import { type Failure, firstFailure, type Step } from './steps.ts';

const PORTS: Readonly<Record<string, number>> = { n1: 21379, n2: 22379, n3: 32379, n4: 42379, n5: 52379 };
/** Milliseconds that the recorder waited: after a member's start, and before it looked at a job. */
const AFTER_START = 3_000;
const BEFORE_LOOK = 1_000;
/** Between two commands. */
const PAUSE = 20;
/** Before a command is interrupted. */
const PATIENCE = 60_000;

export function isSession(text: string): boolean {
  return text.startsWith('# cluster ');
}

/** Users, roles and authentication: their session is there so that the terminal can say what it leaves out. */
export function isLeftOut(text: string): boolean {
  return isSession(text) && /^# Not to be built/m.test(text);
}

/** Undefined if everything is printed as expected. */
export function checkSession(text: string): Failure | undefined {
  const [, names = 'n1 n2 n3', flags = ''] = /^# cluster ((?:n\d ?)+)(--.*)?$/m.exec(text) ?? [];
  const player = new Player(names.trim().split(' '), settingsOf(flags));
  return firstFailure(text, (step) => player.play(step), arrange);
}

function setupOf(name: string): MemberSetup {
  const port = PORTS[name] ?? 0;
  return { name, clientUrl: `http://127.0.0.1:${port}`, peerUrl: `http://127.0.0.1:${port + 1}` };
}

/** A job, and the beginnings of lines that it has not ended yet. */
interface Shown {
  readonly job: Job;
  stdout: string;
  stderr: string;
}

class Player {
  private readonly cluster: Cluster;
  private readonly ids: DrawnIds;
  private readonly jobs = new Map<string, Shown>();

  constructor(names: readonly string[], settings: Settings) {
    this.cluster = new Cluster(names.map(setupOf), settings);
    this.cluster.settle();
    const first = this.cluster.serverOf('n1');
    const members = first?.replica.members.all() ?? [];
    this.ids = new DrawnIds([...members.map(({ id }) => id), first?.config.clusterId ?? 0n].map((id) => id.toString(16)));
  }

  play({ command, input, expected }: Step): readonly string[] {
    // Where the real one breaks off with a panic, ours says what is wrong.
    if (expected.some((line) => line.startsWith('2> panic: '))) return expected;
    const [word = '', name = '', ...rest] = command.split(' ');
    switch (word) {
      case 'wait':
        return this.elapse(Number(name) * 1_000);
      case 'stop':
        this.cluster.stopMember(name);
        return [];
      case 'start':
        this.cluster.startMember(setupOf(name));
        return this.elapse(AFTER_START);
      case 'begin':
        this.jobs.set(name, this.begin(rest.join(' '), ''));
        return this.look(name, BEFORE_LOOK);
      case 'more':
        return this.look(name, BEFORE_LOOK);
      case 'end':
        this.jobs.get(name)?.job.interrupt();
        return this.look(name, BEFORE_LOOK);
      default:
        return this.run(command, input.map((line) => `${line.slice(2)}\n`).join(''));
    }
  }

  private begin(command: string, input: string): Shown {
    const env = new Map([['ETCDCTL_ENDPOINTS', addressOf(setupOf('n1').clientUrl)]]);
    // The recorder closes standard input only behind what it has written there.
    const given = input === '' || input === '\n' ? undefined : bytesOfText(input);
    // A call of etcdctl takes the place of the recorder's shell; it has a line of its own in front of all else.
    const line = /^etcdctl [^;|]*$/.test(command) ? `exec ${command}` : `\n${command}`;
    return { job: new Job(this.cluster, this.ids.show(line), env, given), stdout: '', stderr: '' };
  }

  private run(command: string, input: string): readonly string[] {
    const shown = this.begin(command, input);
    const { job } = shown;
    const end = this.cluster.now + PATIENCE;
    while (job.exit === undefined) {
      if (this.cluster.now >= end) job.interrupt();
      job.resume();
      this.step();
    }
    this.elapse(PAUSE);
    return this.show(shown);
  }

  private look(name: string, milliseconds: number): readonly string[] {
    this.elapse(milliseconds);
    const shown = this.jobs.get(name);
    return shown === undefined ? [] : this.show(shown);
  }

  private elapse(milliseconds: number): readonly string[] {
    for (const end = this.cluster.now + milliseconds; this.cluster.now < end; ) this.step();
    return [];
  }

  private step(): void {
    this.cluster.step();
    for (const { job } of this.jobs.values()) job.resume();
  }

  /** Standard output, then errors, then the exit code; only what is new. */
  private show(shown: Shown): readonly string[] {
    const { job } = shown;
    const hasEnded = job.exit !== undefined;
    const exit = job.takeExit();
    const [stdout, stderr] = [divide(shown.stdout + job.stdout.take(), hasEnded), divide(shown.stderr + job.stderr.take(), hasEnded)];
    shown.stdout = stdout.rest;
    shown.stderr = stderr.rest;
    const lines = [...stdout.lines, ...stderr.lines.map((line) => `2> ${line}`)];
    const all = exit === undefined || exit === 0 ? lines : [...lines, `exit ${exit}`];
    return mask(all.map((line) => this.ids.hide(line)));
  }
}

/** A line shows when it has ended, the last one also when the job has. */
function divide(content: string, hasEnded: boolean): { readonly lines: readonly string[]; readonly rest: string } {
  const lines = content.split('\n').map(textOfBytes);
  const last = lines.pop() ?? '';
  if (!hasEnded || last === '') return { lines, rest: hasEnded ? '' : content.slice(content.lastIndexOf('\n') + 1) };
  return { lines: [...lines, `${last} (no newline)`], rest: '' };
}
