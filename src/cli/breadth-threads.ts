/** A breadth-first search on several threads. */
import { fileURLToPath } from 'node:url';
import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import { type Endpoint, expose, wrap } from 'comlink';
import { type Breadth, type BreadthProgress, type BreadthReport, BreadthShare, parallelBreadthSearch } from '#proof';
import type { Share } from './threads.ts';

/** What one of the threads does, and where it is asked to. */
export interface BreadthOrder {
  readonly breadth: Breadth;
  readonly port: MessagePort;
}

export function shareInBreadth({ order, index, of }: Share<BreadthOrder>): void {
  expose(new BreadthShare(order.breadth, index, of), endpointOf(order.port));
}

/** `program`: the bundle that is running (import.meta.url), which its threads run too. */
export async function exploredByThreads(
  program: string,
  breadth: Breadth,
  threads: number,
  tell: (progress: BreadthProgress) => void,
): Promise<BreadthReport> {
  const workers: Worker[] = [];
  const begin = (index: number, reject: (error: unknown) => void) => {
    const { port1, port2: port } = new MessageChannel();
    const workerData: Share<BreadthOrder> = { command: 'counterexample', order: { breadth, port }, index, of: threads };
    workers.push(new Worker(fileURLToPath(program), { workerData, transferList: [port] }).on('error', reject));
    return wrap<BreadthShare>(endpointOf(port1));
  };
  try {
    return await new Promise((resolve, reject) => {
      const others = Array.from({ length: threads - 1 }, (_, i) => begin(i + 1, reject));
      parallelBreadthSearch(breadth, others, { onProgress: tell }).then(resolve, reject);
    });
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

/** Node's ports do what those of browsers do; only the types of what may be handed over differ. */
function endpointOf(port: MessagePort): Endpoint {
  return port as unknown as Endpoint;
}
