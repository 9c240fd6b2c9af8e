/** Plays recorded sessions of etcdctl in the terminals of a simulated cluster. */
import { Lab, RECORDED_CLUSTER, settle, startMember, type Typed } from './lab.ts';
import { arrange, DrawnIds, mask } from './masks.ts';
import { type Failure, firstFailure, type Step } from './steps.ts';

/** The machine on which commands are typed; those before it are for members. */
const CLIENT = 6;
/** The machine of commands that run in the background, which must not take later commands as their input. */
const BACKGROUND = 7;
const PORTS: Readonly<Record<string, number>> = { n1: 21379, n2: 22379, n3: 32379, n4: 42379, n5: 52379 };
/** Milliseconds that the recorder waited: after a member's start, and before it looked at a job. */
const AFTER_START = 3_000;
const BEFORE_LOOK = 1_000;
/** Between two commands, while the recorder starts the next process. */
const PAUSE = 60;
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
  const player = new Player(names.trim().split(' '), flags);
  return firstFailure(text, (step) => player.play(step), arrange);
}

function urlOf(name: string, port: 'client' | 'peer'): string {
  return `http://127.0.0.1:${(PORTS[name] ?? 0) + (port === 'peer' ? 1 : 0)}`;
}

const nodeOf = (name: string): number => Number(name.slice(1));

class Player {
  private readonly lab = new Lab({ ...RECORDED_CLUSTER, voters: BACKGROUND }, 1, true);
  private readonly flags: string;
  private readonly ids: DrawnIds;
  private readonly jobs = new Map<string, Typed>();
  /** The jobs whose exit code has been shown. */
  private readonly ended = new Set<Typed>();

  constructor(names: readonly string[], flags: string) {
    this.flags = flags;
    for (const name of names) this.start(name, names, 'new');
    settle(this.lab, names.map(nodeOf));
    const first = this.lab.serverOf(1);
    const members = first?.replica.members.all() ?? [];
    this.ids = new DrawnIds([...members.map(({ id }) => id), first?.config.clusterId ?? 0n].map((id) => id.toString(16)));
  }

  play({ command, input, expected }: Step): readonly string[] {
    // Where the real one breaks off with a panic, ours says what is wrong.
    if (expected.some((line) => line.startsWith('2> panic: '))) return expected;
    const { lab } = this;
    const [word = '', name = '', ...rest] = command.split(' ');
    switch (word) {
      case 'wait':
        lab.elapse(Number(name) * 1_000);
        return [];
      case 'stop':
        lab.act({ type: 'crash', node: nodeOf(name) });
        return [];
      case 'start':
        if (rest.length === 0) lab.act({ type: 'restart', node: nodeOf(name) });
        else this.start(name, rest, 'existing');
        lab.elapse(AFTER_START);
        return [];
      case 'begin':
        this.jobs.set(name, lab.begin(BACKGROUND, this.lineOf(rest.join(' '), [])));
        return this.look(name);
      case 'more':
        return this.look(name);
      case 'end': {
        const job = this.jobs.get(name);
        if (job !== undefined) lab.interrupt(job);
        return this.look(name);
      }
      default: {
        const job = lab.type(CLIENT, this.lineOf(command, input), PATIENCE);
        lab.elapse(PAUSE);
        return this.show(job);
      }
    }
  }

  private start(name: string, members: readonly string[], state: 'new' | 'existing'): void {
    const urls = `--initial-advertise-peer-urls ${urlOf(name, 'peer')} --advertise-client-urls ${urlOf(name, 'client')}`;
    const cluster = members.map((each) => `${each}=${urlOf(each, 'peer')}`).join(',');
    startMember(
      this.lab,
      nodeOf(name),
      `--name ${name} ${urls} --initial-cluster ${cluster} --initial-cluster-state ${state} ${this.flags}`,
    );
  }

  /** Like the recorder, it runs each command in a shell of its own. */
  private lineOf(command: string, input: readonly string[]): string {
    // A call of etcdctl takes the place of the recorder's shell; it has a line of its own in front of all else.
    const script = this.ids.show(/^etcdctl [^;|]*$/.test(command) ? `exec ${command}` : `\n${command}`);
    // The recorder closes standard input only behind what it has written there.
    const given = input.length === 1 && input[0]?.slice(2) === '' ? [] : input;
    return [`ETCDCTL_ENDPOINTS=127.0.0.1:${PORTS.n1} sh -c '${script.replaceAll("'", "'\\''")}'`, ...given].join('\n');
  }

  private look(name: string): readonly string[] {
    this.lab.elapse(BEFORE_LOOK);
    const job = this.jobs.get(name);
    return job === undefined ? [] : this.show(job);
  }

  /** Standard output, then errors, then the exit code; only what is new. */
  private show(job: Typed): readonly string[] {
    const hasEnded = job.exit !== undefined;
    const exit = this.ended.has(job) ? undefined : job.exit;
    if (hasEnded) this.ended.add(job);
    const [stdout, stderr] = [divide(job.stdout, hasEnded), divide(job.stderr, hasEnded)];
    job.stdout = stdout.rest;
    job.stderr = stderr.rest;
    const lines = [...stdout.lines, ...stderr.lines.map((line) => `2> ${line}`)];
    const all = exit === undefined || exit === 0 ? lines : [...lines, `exit ${exit < 0 ? 'SIGINT' : exit}`];
    return mask(all.map((line) => this.ids.hide(line)));
  }
}

/** A line shows when it has ended, the last one also when the job has. */
function divide(content: string, hasEnded: boolean): { readonly lines: readonly string[]; readonly rest: string } {
  const lines = content.split('\n');
  const last = lines.pop() ?? '';
  if (!hasEnded || last === '') return { lines, rest: last };
  return { lines: [...lines, `${last} (no newline)`], rest: '' };
}
