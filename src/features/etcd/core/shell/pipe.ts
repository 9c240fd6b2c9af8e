/** Bytes on their way from one program to the next, or to the screen. */
import type { Bytes } from '../bytes.ts';
import { type Task, waitFor } from '../server/task.ts';
import type { Budget } from './budget.ts';

const WRITE_WORK = 4;

export class Pipe {
  private content: Bytes = '';
  private isClosed = false;
  private readonly budget: Budget;

  constructor(budget: Budget) {
    this.budget = budget;
  }

  write(bytes: Bytes): void {
    this.budget.spendBytes(bytes.length);
    this.budget.spendWork(WRITE_WORK);
    this.writeFree(bytes);
  }

  /** Writes without charging the budget: the line's own input, and the message that the budget is used up. */
  writeFree(bytes: Bytes): void {
    this.content += bytes;
  }

  writeLine(line: Bytes): void {
    this.write(`${line}\n`);
  }

  /** Nothing more will come. */
  close(): void {
    this.isClosed = true;
  }

  /** What is there now. */
  take(): Bytes {
    const { content } = this;
    this.content = '';
    return content;
  }

  /** All, when it has come to its end. */
  *readAll(): Task<Bytes> {
    yield* waitFor(() => this.isClosed || undefined);
    return this.take();
  }

  /** The next line, without its end; undefined: there is none any more. What stands after the last line's end is no line. */
  *readLine(): Task<Bytes | undefined> {
    yield* waitFor(() => this.isClosed || this.content.includes('\n') || undefined);
    const end = this.content.indexOf('\n');
    if (end < 0) return undefined;
    const line = this.content.slice(0, end);
    this.content = this.content.slice(end + 1);
    return line;
  }
}

/** Given from the beginning. */
export function filled(content: Bytes, budget: Budget): Pipe {
  const pipe = new Pipe(budget);
  pipe.writeFree(content);
  pipe.close();
  return pipe;
}
