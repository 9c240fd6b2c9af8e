/** The standard input of a command line that was typed without any. */
import type { Bytes } from '../bytes.ts';
import type { Task } from '../server/task.ts';
import { Pipe } from './pipe.ts';

export class Keyboard extends Pipe {
  /** A program waits for the next line. */
  isAwaited = false;

  /** There is no Ctrl-D, so a program that reads to the end of its input gets the end at once. */
  // biome-ignore lint/correctness/useYield: it does not wait.
  override *readAll(): Task<Bytes> {
    return this.take();
  }

  override *readLine(): Task<Bytes | undefined> {
    this.isAwaited = true;
    const line = yield* super.readLine();
    this.isAwaited = false;
    return line;
  }
}
