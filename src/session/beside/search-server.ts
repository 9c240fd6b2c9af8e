/** Answers the page's requests in the search worker: searches, explorations and rule counts. */
import { expose, wrap } from 'comlink';
import type { ProgramLoader } from '#node';
import { BreadthShare, type SharedSchedules } from '#proof';
import { loadRunOptions, type RunOptions } from '#scenario';
import { breadthOf, explore } from './search-explore.ts';
import type { ExploreReport, ProofReply, ProofRequest } from './search-protocol.ts';
import { Counter, helpInSlices, searchInSlices } from './search-work.ts';

const millis = (): number => performance.now();
const reply = (message: ProofReply): void => postMessage(message);
const counter = new Counter();
/** The outcomes of the schedules (random runs) that other workers have run for this worker's search. */
const known: SharedSchedules['known'] = new Map();

/** The ID of the latest request for a count. Any earlier count is abandoned. */
let wanted = 0;

/** Starts listening to the worker's messages. Call it once. `loadProgram` is called when the rules of an etcd cluster are counted. */
export function serveSearches(loadProgram: ProgramLoader): void {
  addEventListener('message', ({ data }: MessageEvent<ProofRequest>) => answer(data, loadProgram));
}

function answer(data: ProofRequest, loadProgram: ProgramLoader): void {
  if (data.type === 'search') {
    const work = searchInSlices(data.job, millis, { of: data.of, known });
    return inTurns(() => runSlice(work, (report) => reply({ type: 'search', report })));
  }
  if (data.type === 'help') {
    const work = helpInSlices(data.job, data.index, data.of, millis);
    return inTurns(() => runSlice(work, (made) => reply({ type: 'helped', made })));
  }
  if (data.type === 'helped') {
    for (const { number, ...outcome } of data.made) known.set(number, outcome);
    return;
  }
  if (data.type === 'explore') {
    const { job, others } = data;
    const report = (update: ExploreReport) => reply({ type: 'explore', report: update });
    explore(
      job,
      millis,
      report,
      others.map((port) => wrap<BreadthShare>(port)),
    ).catch(fail);
    return;
  }
  if (data.type === 'share') return expose(new BreadthShare(breadthOf(data.job), data.index, data.of), data.port);
  const { id, job } = data;
  wanted = id;
  const begin = (options: RunOptions) => {
    const work = counter.count(job, millis, options);
    inTurns(() => {
      if (id !== wanted) return false;
      const { done, value } = work.next();
      if (done) reply({ type: 'count', id, report: value });
      return done !== true;
    });
  };
  loadRunOptions(job.scenario, loadProgram).then(begin, fail);
}

/** Reports a rejected promise as an uncaught error, because only that reaches the page's `onerror` handler for the worker. */
function fail(error: unknown): void {
  setTimeout(() => reportError(error));
}

/** Runs one slice of the work, and passes its report to `send`. Returns false if the work was already finished. */
function runSlice<Report>(work: Generator<Report, void>, send: (report: Report) => void): boolean {
  const { done, value } = work.next();
  if (done === true) return false;
  send(value);
  return true;
}

/** Calls `slice` once in each turn of the worker's event loop, until it returns false. */
function inTurns(slice: () => boolean): void {
  if (slice()) setTimeout(inTurns, 0, slice);
}
