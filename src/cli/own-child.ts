/** The child process of `flotilla own --exec`: one line in, one line out. Whatever goes wrong becomes a line that names the problem. */
import { type ChildProcess, spawn } from 'node:child_process';
import { LINE_LIMIT, problemLine } from '#features/own-raft/core/adapter/output.ts';

/** The first answer may take this many times longer, because the program has to start. */
const START_FACTOR = 4;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** On POSIX systems the child gets a process group, so that ending it also ends what its shell has started. */
const HAS_GROUP = process.platform !== 'win32';

export class ChildProgram {
  /** How the process ended, if it did so before its first answer. */
  earlyExit: string | undefined;
  readonly #child: ChildProcess;
  readonly #seconds: number;
  #buffer = '';
  #hasAnswered = false;
  /** The answer to every call, once the process cannot give any. */
  #lastLine: string | undefined;
  #resolve: ((line: string) => void) | undefined;

  /** `seconds`: how long one call may take. */
  constructor(command: string, seconds: number) {
    this.#seconds = seconds;
    this.#child = spawn(command, { shell: true, detached: HAS_GROUP, stdio: ['pipe', 'pipe', 'inherit'] });
    this.#child.stdout?.setEncoding('utf8').on('data', (text: string) => this.#receive(text));
    // Writing to a process that has ended fails; `close` reports it.
    this.#child.stdin?.on('error', () => undefined);
    this.#child.on('error', (error) => this.#ended(error.message));
    this.#child.on('close', (code, signal) => this.#ended(signal ?? `exit code ${code}`));
    for (const signal of SIGNALS) process.once(signal, this.#onSignal);
  }

  answer(line: string): Promise<string> {
    const millis = 1_000 * this.#seconds * (this.#hasAnswered ? 1 : START_FACTOR);
    // The immediate lets an answer be read first, if this process itself was suspended.
    const timer = setTimeout(() => setImmediate(() => isOpen && this.#stop(problemLine('time'))), millis);
    let isOpen = true;
    return new Promise((resolve) => {
      this.#resolve = (answer) => {
        isOpen = false;
        this.#resolve = undefined;
        clearTimeout(timer);
        resolve(answer);
      };
      this.#child.stdin?.write(`${line}\n`);
      this.#deliver();
    });
  }

  close(): void {
    for (const signal of SIGNALS) process.off(signal, this.#onSignal);
    this.#lastLine ??= problemLine('exited');
    this.#child.stdin?.destroy();
    this.#child.stdout?.destroy();
    try {
      if (HAS_GROUP && this.#child.pid !== undefined) process.kill(-this.#child.pid, 'SIGKILL');
      else this.#child.kill();
    } catch {
      // The group has already ended.
    }
  }

  readonly #onSignal = (signal: NodeJS.Signals): void => {
    this.close();
    process.kill(process.pid, signal);
  };

  #receive(text: string): void {
    this.#buffer += text;
    this.#deliver();
    if (this.#buffer.length > LINE_LIMIT) this.#stop(problemLine('output-size'));
  }

  #deliver(): void {
    const end = this.#buffer.indexOf('\n');
    if (this.#resolve === undefined) return;
    if (end < 0) return this.#lastLine === undefined ? undefined : this.#resolve(this.#lastLine);
    const line = this.#buffer.slice(0, end);
    this.#buffer = this.#buffer.slice(end + 1);
    this.#hasAnswered = true;
    // A second JSON line would be taken for the answer to the next call, and the program would be blamed for a wrong state.
    const isDoubled = line.startsWith('{') && this.#buffer.startsWith('{');
    if (isDoubled) this.#stop(problemLine('extra-line'));
    else this.#resolve(line);
  }

  #ended(how: string): void {
    if (!this.#hasAnswered && this.#lastLine === undefined && !this.#buffer.includes('\n')) this.earlyExit = how;
    this.#lastLine ??= problemLine('exited', how);
    this.#deliver();
  }

  #stop(lastLine: string): void {
    this.#lastLine ??= lastLine;
    this.#buffer = '';
    this.close();
    this.#deliver();
  }
}
