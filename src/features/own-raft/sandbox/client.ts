/** The page's side of the sandbox: it starts the worker, and ends it when a call is stuck. */
import type { Program } from '#node';
import { startTaskWorker } from '#page/start-task-worker.ts';
import { problemLine } from '../core/adapter/output.ts';
import { cachedProgram } from '../core/answer-cache.ts';
import type { CheckOptions, CheckProgress, CheckReport } from '../core/check/check.ts';
import type { Cluster, Request, Response } from './protocol.ts';
import type { SourceProblem } from './sandbox.ts';

/** Seconds without a message after which a call is stuck, and after which loading has failed. */
const CALL_SECONDS = 6;
const LOAD_SECONDS = 120;
/** The worker of a run ends after this many idle milliseconds, and starts again when it is needed. */
const IDLE_MILLIS = 30_000;

export type SandboxFailure =
  | ({ readonly kind: 'source' } & SourceProblem)
  | { readonly kind: 'stuck' | 'cancelled' }
  /** The worker or QuickJS could not be loaded. */
  | { readonly kind: 'unavailable'; readonly text: string };

export class SandboxError extends Error {
  readonly failure: SandboxFailure;

  constructor(failure: SandboxFailure) {
    super('text' in failure ? failure.text : failure.kind);
    this.failure = failure;
  }
}

/** Takes one request at a time. Every method rejects with a `SandboxError`, and the worker has then ended. */
class SandboxWorker {
  readonly #worker = startTaskWorker('sandbox');
  #fail: (failure: SandboxFailure) => void = () => undefined;

  async open(source: string): Promise<void> {
    const problem = await this.request<SourceProblem | undefined>({ type: 'open', source });
    if (problem === undefined) return;
    this.close();
    throw new SandboxError({ kind: 'source', ...problem });
  }

  request<Value>(request: Request, onProgress?: (progress: CheckProgress) => void): Promise<Value> {
    return new Promise((resolve, reject) => {
      // Ticks are counted in place of time, so that a computer that slept does not blame the program.
      let silentTicks = 0;
      const watchdog = setInterval(() => {
        silentTicks += 1;
        if (request.type !== 'open' && silentTicks > CALL_SECONDS) this.#fail({ kind: 'stuck' });
        else if (silentTicks > LOAD_SECONDS) this.#fail({ kind: 'unavailable', text: 'timeout' });
      }, 1_000);
      this.#fail = (failure) => {
        clearInterval(watchdog);
        this.#worker.terminate();
        reject(new SandboxError(failure));
      };
      this.#worker.onerror = ({ message = 'Worker' }) => this.#fail({ kind: 'unavailable', text: message });
      this.#worker.onmessage = ({ data }: MessageEvent<Response>) => {
        silentTicks = 0;
        if (data.type === 'progress') onProgress?.(data.progress);
        if (data.type === 'failed') this.#fail({ kind: 'unavailable', text: data.text });
        if (data.type !== 'done') return;
        clearInterval(watchdog);
        resolve(data.value as Value);
      };
      this.#worker.postMessage(request);
    });
  }

  close(): void {
    this.#fail({ kind: 'cancelled' });
  }
}

export async function checkInSandbox(
  source: string,
  options: CheckOptions,
  onProgress: (progress: CheckProgress) => void,
  signal: AbortSignal,
): Promise<CheckReport> {
  const worker = new SandboxWorker();
  signal.addEventListener('abort', () => worker.close());
  await worker.open(source);
  const report = await worker.request<CheckReport>({ type: 'check', options }, onProgress);
  worker.close();
  return report;
}

/** Returns the cluster with the program's election timer. A program that gets stuck has none; its run shows the problem. */
export async function clusterForProgram(source: string, cluster: Cluster, signal: AbortSignal): Promise<Cluster> {
  const worker = new SandboxWorker();
  signal.addEventListener('abort', () => worker.close());
  try {
    await worker.open(source);
    return await worker.request<Cluster>({ type: 'find-timer', cluster });
  } catch (error) {
    if (error instanceof SandboxError && error.failure.kind === 'stuck') return cluster;
    throw error;
  } finally {
    worker.close();
  }
}

/** Compiles `source`, and returns a program for `Session.openProgram`. */
export async function sandboxedProgram(source: string): Promise<Program> {
  let worker: SandboxWorker | undefined;
  let generation = 0;
  let idleTimer: ReturnType<typeof setTimeout> | undefined;
  const close = (): void => {
    worker?.close();
    worker = undefined;
    generation += 1;
  };
  const ask = async (lines: readonly string[]): Promise<string> => {
    clearTimeout(idleTimer);
    try {
      if (worker === undefined) {
        worker = new SandboxWorker();
        await worker.open(source);
      }
      const answer = await worker.request<string>({ type: 'lines', lines });
      idleTimer = setTimeout(close, IDLE_MILLIS);
      return answer;
    } catch (error) {
      close();
      if (error instanceof SandboxError && error.failure.kind === 'stuck') return problemLine('time');
      throw error;
    }
  };
  await ask([]);
  return cachedProgram({ ask, generation: () => generation });
}
