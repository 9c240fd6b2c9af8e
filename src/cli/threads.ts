/**
 * Work in numbered pieces on as many threads as there are cores, told in the order of one: thread i of n does every n-th piece from the i-th on,
 * and the pieces are taken from the threads in turn.
 */
import { fileURLToPath } from 'node:url';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

/** What a thread of this program does: the order, and which share of its pieces. */
export interface Share<Order> {
  /** The subcommand that started the thread. */
  readonly command: string;
  readonly order: Order;
  readonly index: number;
  readonly of: number;
}

/** The share of this thread; undefined in the program's own. */
export function shareOfThread<Order>(): Share<Order> | undefined {
  return isMainThread ? undefined : (workerData as Share<Order>);
}

/** Sends what a thread makes, piece by piece. */
export async function tellPieces<Piece>(pieces: AsyncIterable<Piece>): Promise<void> {
  for await (const piece of pieces) parentPort?.postMessage({ piece });
}

/** Yields all pieces in order. `entry`: the URL of the running bundle, which the threads run too. */
export async function* onThreads<Order, Piece>(entry: string, command: string, order: Order, threads: number): AsyncGenerator<Piece, void> {
  const shares = Array.from({ length: threads }, (_, index) => new Thread<Piece>(entry, { command, order, index, of: threads }));
  try {
    for (let number = 0; ; number++) {
      const next = await shares[number % threads]?.next();
      // Whoever has no more is the first of whom there is nothing left.
      if (next === undefined) return;
      yield next.piece;
    }
  } finally {
    await Promise.all(shares.map((thread) => thread.end()));
  }
}

class Thread<Piece> {
  readonly #worker: Worker;
  readonly #made: { readonly piece: Piece }[] = [];
  #isOver = false;
  #error: unknown;
  #wake: () => void = () => {};

  constructor(program: string, share: Share<unknown>) {
    this.#worker = new Worker(fileURLToPath(program), { workerData: share });
    this.#worker.on('message', (made: { readonly piece: Piece }) => {
      this.#made.push(made);
      this.#wake();
    });
    this.#worker.on('error', (error) => {
      this.#error = error;
    });
    this.#worker.on('exit', () => {
      this.#isOver = true;
      this.#wake();
    });
  }

  /** Undefined after the last. */
  async next(): Promise<{ readonly piece: Piece } | undefined> {
    while (this.#made.length === 0 && !this.#isOver) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    if (this.#made.length === 0 && this.#error !== undefined) throw this.#error;
    return this.#made.shift();
  }

  async end(): Promise<void> {
    await this.#worker.terminate();
  }
}
