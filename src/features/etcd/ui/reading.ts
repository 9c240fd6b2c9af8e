/** Reading a real etcd's files on the main thread: progress, cancelling and errors. */
import { InputError, type InputProblem, type Source } from '#input';
import { FileError, type FileProblem } from '../core/index.ts';

/** Milliseconds of work after which the page may render and handle input. */
const TIME_SLICE = 30;

/** Wraps a progress function, so that the work pauses now and then and ends when `stop` is aborted. */
export function cancellable<A extends readonly unknown[]>(stop: AbortSignal, show: (...args: A) => void): (...args: A) => Promise<void> {
  let since = performance.now();
  return async (...args) => {
    stop.throwIfAborted();
    if (performance.now() - since < TIME_SLICE) return;
    since = performance.now();
    show(...args);
    // Unlike a timer, a message is not delayed in a background tab.
    await new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => resolve(port1.close());
      port2.postMessage(undefined);
    });
  };
}

export type Problem = FileProblem | InputProblem;

export function problemOf(error: unknown): Problem {
  return error instanceof FileError || error instanceof InputError ? error.problem : { code: 'unreadable', file: '', offset: 0 };
}

/** Bytes that are handed to the browser at once. */
const BLOB_PART = 4 * 1_048_576;

/** Collects bytes in a Blob, which the browser keeps outside the page and may move to disk. */
export async function spool(pieces: AsyncIterable<Uint8Array>): Promise<Source> {
  const parts: Blob[] = [];
  let [pending, size]: [BlobPart[], number] = [[], 0];
  for await (const piece of pieces) {
    pending.push(piece as BlobPart);
    size += piece.length;
    if (size < BLOB_PART) continue;
    const part = new Blob(pending);
    // Reading waits until the browser has taken the bytes over.
    await part.slice(0, 1).arrayBuffer();
    parts.push(part);
    [pending, size] = [[], 0];
  }
  return { path: '', blob: new Blob([...parts, ...pending]) };
}
