/** The child process of `flotilla own --exec`: one line in, one line out. Whatever goes wrong becomes a line that names the problem. */

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { LINE_LIMIT, problemLine } from '#features/own-raft/core/adapter/output.ts';
import { printable } from './terminal.ts';

/** The first answer may take this many times longer, because the program has to start. */
const START_FACTOR = 4;
/** The characters of standard error that are kept for a report. */
const KEPT_ERRORS = 4_000;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** On POSIX systems the child gets a process group, so that ending it also ends what its shell has started. */
const HAS_GROUP = process.platform !== 'win32';

const running = new Set<ChildProgram>();

/** Ends every child, and then this process by the same signal. */
function closeAll(signal: NodeJS.Signals): void {
  for (const child of [...running]) child.close();
  process.kill(process.pid, signal);
}

export class ChildProgram {
  /** How the process ended, if it did so before its first answer. */
  earlyExit: string | undefined;
  /** The start of its standard error. */
  errors = '';
  readonly #child: ChildProcess;
  readonly #seconds: number;
  #buffer = '';
  #hasAnswered = false;
  /** The answer to every call, once the process cannot give any. */
  #lastLine: string | undefined;
  #resolve: ((line: string) => void) | undefined;

  /** `seconds`: how long one call may take. `showsErrors`: its standard error is passed on, without control codes. */
  constructor(command: string, seconds: number, showsErrors: boolean) {
    this.#seconds = seconds;
    this.#child = spawn(command, { shell: true, detached: HAS_GROUP, stdio: ['pipe', 'pipe', showsErrors ? 'pipe' : 'ignore'] });
    this.#child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.errors += printable(text.slice(0, KEPT_ERRORS - this.errors.length));
      process.stderr.write(printable(text));
    });
    this.#child.stdout?.setEncoding('utf8').on('data', (text: string) => this.#receive(text));
    // Writing to a process that has ended fails; `close` reports it.
    this.#child.stdin?.on('error', () => undefined);
    this.#child.on('error', (error) => this.#ended(error.message));
    this.#child.on('close', (code, signal) => this.#ended(signal ?? `exit code ${code}`));
    if (running.size === 0) for (const signal of SIGNALS) process.once(signal, closeAll);
    running.add(this);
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
    if (!running.delete(this)) return;
    if (running.size === 0) for (const signal of SIGNALS) process.off(signal, closeAll);
    this.#lastLine ??= problemLine('exited');
    this.#child.stdin?.destroy();
    this.#child.stdout?.destroy();
    this.#child.stderr?.destroy();
    const { pid, exitCode } = this.#child;
    if (pid === undefined) return;
    try {
      if (HAS_GROUP) process.kill(-pid, 'SIGKILL');
      // On Windows, `kill` would end only the shell.
      else if (exitCode === null) spawnSync('taskkill', ['/pid', `${pid}`, '/t', '/f'], { stdio: 'ignore' });
    } catch {
      // The group has already ended.
    }
  }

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
