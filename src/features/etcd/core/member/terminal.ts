/** The jobs of one terminal: what was typed, what it prints, Ctrl-C. */
import { jobEnded, jobInput, jobStarted, jobWaits, type MachineFact, printed, type TerminalOp } from '#node';
import { bytesOfText, textOfBytes } from '../bytes.ts';
import { Job } from '../shell/shell.ts';
import type { World } from '../shell/world.ts';

/** Characters that one job may print; what comes after is lost, and said to be. */
const MOST_PRINTED = 65_536;
/** Each may have hundreds of watches, and every change of the store goes through all of them. */
const MOST_JOBS = 64;
/** How a job ended that Ctrl-C has ended. */
const INTERRUPTED = -1;

interface Running {
  readonly number: number;
  readonly job: Job;
  printed: number;
  /** The page has been told that the job waits for a line. */
  isPrompting: boolean;
}

export class Terminal {
  private readonly world: World;
  private readonly tell: (fact: MachineFact) => void;
  private running: readonly Running[] = [];
  private count = 0;
  private variables: ReadonlyMap<string, string> = new Map();

  constructor(world: World, tell: (fact: MachineFact) => void) {
    this.world = world;
    this.tell = tell;
  }

  get isBusy(): boolean {
    return this.running.length > 0;
  }

  type(op: TerminalOp): void {
    if (op.type === 'interrupt') {
      this.running.find(({ number }) => number === op.job)?.job.interrupt();
      return;
    }
    const reader = this.running.findLast(({ isPrompting }) => isPrompting);
    if (reader !== undefined) {
      reader.isPrompting = false;
      reader.job.keyboard.writeFree(bytesOfText(`${op.line}\n`));
      this.tell(jobInput(reader.number, op.line));
      return;
    }
    this.count += 1;
    this.tell(jobStarted(this.count, op.line));
    if (this.running.length >= MOST_JOBS) {
      this.tell(printed(this.count, 'sh: 1: Cannot fork\n', true));
      this.tell(jobEnded(this.count, 2));
      return;
    }
    const { command, input } = divided(op.line);
    this.running = [
      ...this.running,
      { number: this.count, job: new Job(this.world, command, this.variables, input), printed: 0, isPrompting: false },
    ];
  }

  /** `spoken`: something was printed, or has ended. `moved`: a job has gone on in silence. */
  resume(): 'spoken' | 'moved' | 'nothing' {
    let done: 'spoken' | 'moved' | 'nothing' = 'nothing';
    for (const running of this.running) {
      if (!running.job.resume()) continue;
      if (this.hear(running)) done = 'spoken';
      else if (done === 'nothing') done = 'moved';
    }
    if (done !== 'nothing') this.running = this.running.filter(({ job }) => job.exit === undefined);
    return done;
  }

  private hear(running: Running): boolean {
    const { job, number } = running;
    const hasPrinted = [this.print(running, job.stdout.take(), false), this.print(running, job.stderr.take(), true)].includes(true);
    // Notes wait for other output, because activity of their own would change the timing of the run.
    const notes = hasPrinted || job.exit !== undefined ? this.world.host?.notes.take() : undefined;
    for (const note of notes ?? []) this.tell(printed(number, note, true));
    if (job.exit === undefined) {
      if (job.keyboard.isAwaited && !running.isPrompting) this.tell(jobWaits(number));
      running.isPrompting = job.keyboard.isAwaited;
      return hasPrinted;
    }
    this.variables = job.variables;
    this.tell(jobEnded(number, job.exit === 'SIGINT' ? INTERRUPTED : job.exit));
    return true;
  }

  private print(running: Running, bytes: string, isError: boolean): boolean {
    const room = MOST_PRINTED - running.printed;
    if (bytes === '' || room <= 0) return false;
    running.printed += bytes.length;
    const text = textOfBytes(bytes.slice(0, room)) + (bytes.length > room ? '\n…\n' : '');
    this.tell(printed(running.number, text, isError));
    return true;
  }
}

/** Lines that begin with `< ` are standard input, as for `etcdctl txn`. Without them, the job reads the keyboard. */
function divided(typed: string): { readonly command: string; readonly input: string | undefined } {
  const lines = typed.split('\n');
  const isInput = (line: string) => line === '<' || line.startsWith('< ');
  const input = lines.filter(isInput).map((line) => `${line.slice(2)}\n`);
  return {
    command: lines.filter((line) => !isInput(line)).join('\n'),
    input: input.length === 0 ? undefined : bytesOfText(input.join('')),
  };
}
