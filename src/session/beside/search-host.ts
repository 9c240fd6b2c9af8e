/** The page's side of the search worker. It starts and stops searches, and requests counts of the rules' decisions. */

import { startTaskWorker } from '#page/start-task-worker.ts';
import type {
  CountJob,
  CountReport,
  ExploreJob,
  ExploreReport,
  ProofReply,
  ProofRequest,
  SearchJob,
  SearchReport,
} from './search-protocol.ts';
import { WorkerHandle } from './worker-handle.ts';

type Failed = SearchReport & { readonly type: 'failed' };

/**
 * The timeout in milliseconds, which is far longer than the time between reports. A worker that is killed for lack of memory sends no
 * error.
 */
const TIMEOUT = 30_000;

/** The maximum number of workers for one search. */
const WORKERS = 8;

/**
 * Starts a random search with one worker for each core, which ends by reporting `found`, `nothing` or `failed`. The run that it finds is
 * the same with any number of workers. Returns a function that stops the search at once, after which nothing more is reported.
 */
export function startSearch(job: SearchJob, report: (report: SearchReport) => void, cores = coreCount()): () => void {
  const of = Math.min(cores, WORKERS);
  const helpers: WorkerHandle<ProofRequest, ProofReply>[] = [];
  const endAll = () => {
    for (const helper of helpers) helper.end();
  };
  const main = startWork<SearchReport>(
    { type: 'search', job, of },
    (update) => {
      if (update.type !== 'searching') endAll();
      report(update);
    },
    (reply) => (reply.type === 'search' ? reply.report : undefined),
  );
  for (let index = 2; index <= of; index += 1) {
    // A helper's failure can be ignored, because the main worker then runs that helper's schedules itself.
    const helper = startWorker(
      (reply) => reply.type === 'helped' && main.tell({ type: 'helped', made: reply.made }),
      () => {},
      undefined,
    );
    helper.ask({ type: 'help', job, index, of });
    helpers.push(helper);
  }
  return () => {
    endAll();
    main.end();
  };
}

function coreCount(): number {
  return globalThis.navigator?.hardwareConcurrency ?? 1;
}

/** Starts a breadth-first search, which ends by reporting `reached`, `unbroken` or `failed`. Returns a function that stops it. */
export function startExploring(job: ExploreJob, report: (report: ExploreReport) => void, cores = coreCount()): () => void {
  const of = Math.min(cores, WORKERS);
  const shareWorkers: WorkerHandle<ProofRequest, ProofReply>[] = [];
  const endAll = () => {
    for (const shareWorker of shareWorkers) shareWorker.end();
    main.end();
  };
  const update = (news: ExploreReport) => {
    if (news.type !== 'exploring') endAll();
    report(news);
  };
  const others = Array.from({ length: of - 1 }, (_, i) => {
    const { port1, port2: port } = new MessageChannel();
    // The search is incomplete without any one share, so a worker's failure ends it.
    const shareWorker = startWorker(
      () => false,
      (detail) => update({ type: 'failed', detail }),
      undefined,
    );
    shareWorker.tell({ type: 'share', job, index: i + 1, of, port }, [port]);
    shareWorkers.push(shareWorker);
    return port1;
  });
  const main = startWork<ExploreReport>(
    { type: 'explore', job, others },
    update,
    (reply) => (reply.type === 'explore' ? reply.report : undefined),
    others,
  );
  return endAll;
}

/** The types of the reports with which a worker finishes. */
const LAST: ReadonlySet<string> = new Set(['found', 'nothing', 'reached', 'unbroken']);

function startWork<Report extends { readonly type: string }>(
  request: ProofRequest,
  report: (report: Report | Failed) => void,
  reportIn: (reply: ProofReply) => Report | undefined,
  transfer: readonly Transferable[] = [],
): { readonly end: () => void; readonly tell: (request: ProofRequest) => boolean } {
  const worker = startWorker(
    (reply) => {
      const update = reportIn(reply);
      if (update === undefined) return true;
      const isLast = LAST.has(update.type);
      if (isLast) worker.end();
      report(update);
      return !isLast;
    },
    (detail) => report({ type: 'failed', detail }),
    TIMEOUT,
  );
  worker.ask(request, transfer);
  const tell = (more: ProofRequest) => {
    worker.tell(more);
    return true;
  };
  return { end: () => worker.end(), tell };
}

/** Counts the rules' decisions in a worker that is kept between requests. Only the latest request is answered. */
export class RuleCounter {
  readonly #worker: WorkerHandle<ProofRequest, ProofReply>;
  #asked = 0;

  /** Starts the worker. `failed` is called if the worker fails, after which no request is answered. */
  constructor(counted: (report: CountReport) => void, failed: (detail: string) => void) {
    this.#worker = startWorker(
      (reply) => {
        if (reply.type !== 'count' || reply.id !== this.#asked) return true;
        counted(reply.report);
        return false;
      },
      failed,
      undefined,
    );
  }

  ask(job: CountJob): void {
    this.#asked += 1;
    this.#worker.ask({ type: 'count', id: this.#asked, job });
  }

  close(): void {
    this.#worker.end();
  }
}

function startWorker(
  heard: (reply: ProofReply) => boolean,
  failed: (detail: string) => void,
  patience: number | undefined,
): WorkerHandle<ProofRequest, ProofReply> {
  const start = () => startTaskWorker('search');
  return new WorkerHandle(start, { heard, failed, patience });
}
