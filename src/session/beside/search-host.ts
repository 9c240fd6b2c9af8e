/** The page's side of the worker of proofs: a search that can be stopped at any moment, and a counter of what the rules are asked. */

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

/** A worker that a browser kills for want of memory says nothing. Far more than one slice; milliseconds. */
const PATIENCE = 30_000;

/** Workers of a search at most. */
const WORKERS = 8;

/**
 * Searches in workers, one a core, until `found`, `nothing` or `failed` is reported; the hit is the same with any number of them. Gives how
 * to stop it: at once, and then nothing more is reported.
 */
export function startSearch(job: SearchJob, report: (report: SearchReport) => void, cores = coresHere()): () => void {
  const of = Math.min(cores, WORKERS);
  const helpers: WorkerHandle<ProofRequest, ProofReply>[] = [];
  const endAll = () => {
    for (const helper of helpers) helper.end();
  };
  const main = startWork<SearchReport>(
    { type: 'search', job, of },
    (told) => {
      if (told.type !== 'searching') endAll();
      report(told);
    },
    (reply) => (reply.type === 'search' ? reply.report : undefined),
  );
  for (let index = 2; index <= of; index += 1) {
    // One that breaks is no loss: the search does its work too.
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

function coresHere(): number {
  return globalThis.navigator?.hardwareConcurrency ?? 1;
}

/** The same, until `reached`, `unbroken` or `failed`. */
export function startExploring(job: ExploreJob, report: (report: ExploreReport) => void, cores = coresHere()): () => void {
  const of = Math.min(cores, WORKERS);
  const sharers: WorkerHandle<ProofRequest, ProofReply>[] = [];
  const endAll = () => {
    for (const sharer of sharers) sharer.end();
    main.end();
  };
  const told = (news: ExploreReport) => {
    if (news.type !== 'exploring') endAll();
    report(news);
  };
  const others = Array.from({ length: of - 1 }, (_, i) => {
    const { port1, port2: port } = new MessageChannel();
    // Without its share nothing can be said of all.
    const sharer = startWorker(
      () => false,
      (detail) => told({ type: 'failed', detail }),
      undefined,
    );
    sharer.tell({ type: 'share', job, index: i + 1, of, port }, [port]);
    sharers.push(sharer);
    return port1;
  });
  const main = startWork<ExploreReport>(
    { type: 'explore', job, others },
    told,
    (reply) => (reply.type === 'explore' ? reply.report : undefined),
    others,
  );
  return endAll;
}

/** Reports after which nothing comes. */
const LAST: ReadonlySet<string> = new Set(['found', 'nothing', 'reached', 'unbroken']);

function startWork<Report extends { readonly type: string }>(
  request: ProofRequest,
  report: (report: Report | Failed) => void,
  reportIn: (reply: ProofReply) => Report | undefined,
  given: readonly Transferable[] = [],
): { readonly end: () => void; readonly tell: (request: ProofRequest) => boolean } {
  const worker = startWorker(
    (reply) => {
      const told = reportIn(reply);
      if (told === undefined) return true;
      const isLast = LAST.has(told.type);
      if (isLast) worker.end();
      report(told);
      return !isLast;
    },
    (detail) => report({ type: 'failed', detail }),
    PATIENCE,
  );
  worker.ask(request, given);
  const tell = (more: ProofRequest) => {
    worker.tell(more);
    return true;
  };
  return { end: () => worker.end(), tell };
}

/** Counts one run after another in a worker that stays; only what was asked last is answered. */
export class RuleCounter {
  readonly #worker: WorkerHandle<ProofRequest, ProofReply>;
  #asked = 0;

  /** `failed`: there is no answer to come any more. */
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
