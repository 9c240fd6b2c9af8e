/** Computes an experiment on all cores. Recent results are kept, so that Back does not compute them again. */
import { useEffect, useMemo } from 'react';
import { createStore, type StoreApi, useStore } from 'zustand';
import { startTaskWorker } from '#page/start-task-worker.ts';
import { type ExperimentResult, loadVariantOptions, runTrials, type Trial, TrialStore, trialCount } from '#scenario';
import { attemptNow } from '#session';
import { features } from '#ui/installed-features.ts';
import { isLarge, type OpenExperiment } from '../core/open.ts';
import type { TrialRequest } from '../trial-worker.ts';

export interface JobState {
  /** `asking`: a large experiment waits for the user's consent. */
  readonly status: 'asking' | 'running' | 'stopped' | 'done';
  readonly result: ExperimentResult;
  readonly error?: string | undefined;
}

/** The milliseconds that a batch should take, and the least between two updates of the plot. */
const BATCH_TIME = 100;
const UPDATE_TIME = 200;
const JOBS_KEPT = 12;

/** Returns undefined if the worker fails. */
function ask(worker: Worker, request: TrialRequest): Promise<readonly Trial[] | undefined> {
  return new Promise((resolve) => {
    worker.onmessage = ({ data }: MessageEvent<readonly Trial[]>) => resolve(data);
    worker.onerror = (event) => {
      event.preventDefault();
      resolve(undefined);
    };
    worker.postMessage(request);
  });
}

export class Job {
  readonly store: StoreApi<JobState>;
  readonly total: number;
  readonly #open: OpenExperiment;
  /** The trials from the first on, without a gap. Partial results therefore do not favour short runs. */
  readonly #trials: TrialStore;
  /** Batches that have arrived before an earlier one, by their first index. */
  readonly #early = new Map<number, readonly Trial[]>();
  #next = 0;
  #viewers = 0;
  #nextUpdate = 0;
  #work: AbortController | undefined;

  constructor(open: OpenExperiment) {
    this.#open = open;
    this.#trials = new TrialStore(open.file);
    this.total = trialCount(open.file);
    this.store = createStore<JobState>(() => ({ status: isLarge(open.file) ? 'asking' : 'running', result: this.#trials.summary() }));
  }

  /** The job computes only while it has a viewer. Returns the function that removes this one. */
  watch(): () => void {
    this.#viewers += 1;
    this.#reconcile();
    return () => {
      this.#viewers -= 1;
      this.#reconcile();
    };
  }

  start(): void {
    this.#publish('running');
  }

  cancel(): void {
    this.#publish('stopped');
  }

  #publish(status: JobState['status'], error?: string): void {
    const { length } = this.#trials;
    // An update sorts all trials, so updates become rarer as they grow.
    this.#nextUpdate = performance.now() + UPDATE_TIME + length / 10;
    this.store.setState({ status: length === this.total ? 'done' : status, result: this.#trials.summary(), error });
    this.#reconcile();
  }

  /** Starts or ends the workers, as the status and the viewers require. */
  #reconcile(): void {
    if (this.#viewers === 0 || this.store.getState().status !== 'running') {
      this.#work?.abort();
      this.#work = undefined;
    } else if (this.#work === undefined) {
      this.#work = new AbortController();
      this.#next = this.#trials.length;
      this.#early.clear();
      const workers = Math.min(navigator.hardwareConcurrency || 2, this.total - this.#next);
      for (let count = 0; count < workers; count++)
        this.#compute(this.#work.signal).catch((error: unknown) => this.#publish('stopped', String(error)));
    }
  }

  /** Gives batches to one worker until none is left. Where a worker cannot run, the page computes them between its other tasks. */
  async #compute(signal: AbortSignal): Promise<void> {
    let worker = attemptNow(() => startTaskWorker('trial'));
    signal.addEventListener('abort', () => worker?.terminate());
    for (let size = 1; this.#next < this.total && !signal.aborted;) {
      const [from, to, began] = [this.#next, Math.min(this.total, this.#next + size), performance.now()];
      this.#next = to;
      let batch = worker && (await ask(worker, { source: this.#open.source, from, to }));
      if (batch === undefined) {
        worker?.terminate();
        worker = undefined;
        await new Promise((resolve) => setTimeout(resolve));
        batch = runTrials(this.#open.file, await loadVariantOptions(this.#open.file, features().loadProgram), from, to);
      }
      size = worker && performance.now() - began < BATCH_TIME ? 2 * size : Math.ceil(size / 2);
      if (!signal.aborted) this.#receive(from, batch);
    }
  }

  #receive(from: number, batch: readonly Trial[]): void {
    this.#early.set(from, batch);
    for (let next = this.#early.get(this.#trials.length); next !== undefined; next = this.#early.get(this.#trials.length)) {
      this.#early.delete(this.#trials.length);
      this.#trials.add(next);
    }
    const { length } = this.#trials;
    if (length === this.total || (length > 0 && performance.now() >= this.#nextUpdate)) this.#publish('running');
  }
}

/** By source text, from the least to the most recently used. */
const jobs = new Map<string, Job>();

export function jobOf(open: OpenExperiment): Job {
  const job = jobs.get(open.source) ?? new Job(open);
  jobs.delete(open.source);
  jobs.set(open.source, job);
  for (const source of [...jobs.keys()].slice(0, -JOBS_KEPT)) jobs.delete(source);
  return job;
}

export function useJob(open: OpenExperiment): readonly [Job, JobState] {
  const job = useMemo(() => jobOf(open), [open]);
  useEffect(() => job.watch(), [job]);
  return [job, useStore(job.store)];
}
