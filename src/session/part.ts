/**
 * A part of the page that comes after the page itself. A request that fails costs that part alone: it is asked for again by itself, at
 * growing intervals, at once when the network is back, and whenever a person says so.
 *
 * Most browsers remember a failed `import()` until the page is reloaded. `stuckParts` lists the parts that need such a reload.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { attempt } from './attempt.ts';

/** Milliseconds until the first try after a failure, and at most between two. */
const FIRST_WAIT = 2_000;
const LONGEST_WAIT = 60_000;
/** Milliseconds after which a silent server counts as unreachable. */
const PROBE_TIMEOUT = 5_000;

/** `missing`: the last try has failed, and another will follow. */
type PartState = 'coming' | 'missing' | 'here';

/** The loads in progress. */
const loads = new Set<Promise<unknown>>();
let pause: Promise<unknown> | undefined;

/**
 * Runs `work` once the loads in progress have ended, and starts no other load until it has settled. The loads and `work` each get
 * `timeout` milliseconds. Concurrent callers take turns.
 */
export async function whileNotLoading(work: () => Promise<void>, timeout: number): Promise<void> {
  const turn = (pause ?? attempt(() => Promise.allSettled(loads), timeout)).then(() => attempt(work, timeout));
  pause = turn;
  await turn;
  if (pause === turn) pause = undefined;
}

/** The parts that are needed, and that keep failing although the server answers. */
export const stuckParts: StoreApi<{ readonly parts: readonly object[] }> = createStore(() => ({ parts: [] as readonly object[] }));

/** Requests an image, because the page's security policy forbids `fetch`. The query bypasses all caches. */
export async function isServerReachable(): Promise<boolean> {
  const probe = (): Promise<boolean> =>
    new Promise((resolve) => {
      const image = new Image();
      image.onload = () => resolve(true);
      image.onerror = () => resolve(false);
      image.src = `favicon.svg?probe=${Date.now()}`;
    });
  return (await attempt(probe, PROBE_TIMEOUT)) === true;
}

export class Part<Code> {
  #state: PartState = 'coming';
  #code: Code | undefined;
  #isNeeded = false;
  #error: unknown;
  #coming: Promise<Code> | undefined;
  readonly #load: () => Promise<Code>;
  readonly #listeners = new Set<() => void>();
  /** Ends the wait between two tries. */
  #tryNow: () => void = () => {};

  constructor(load: () => Promise<Code>) {
    this.#load = load;
  }

  /** Undefined until it is here. */
  code(): Code | undefined {
    return this.#code;
  }

  readonly state = (): PartState => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Resolves when it is here; never rejects. */
  fetch(): Promise<Code> {
    if (!this.#isNeeded) this.again();
    this.#isNeeded = true;
    return this.prefetch();
  }

  /** Like `fetch`, for an action that must not wait: rejects if the next try fails. The retries and the offer to reload continue. */
  async fetchOrFail(): Promise<Code> {
    if (this.#state === 'here') return this.fetch();
    const tried = new Promise<void>((resolve) => {
      const unsubscribe = this.subscribe(() => {
        unsubscribe();
        resolve();
      });
    });
    this.again();
    const code = this.fetch();
    await tried;
    if (this.#state === 'missing') throw this.#error;
    return code;
  }

  /** Like `fetch`, for a part that nobody is waiting for. Its failure is no reason to reload the page. */
  prefetch(): Promise<Code> {
    this.#coming ??= this.#untilHere();
    return this.#coming;
  }

  readonly again = (): void => this.#tryNow();

  async #untilHere(): Promise<Code> {
    let lastFailure: string | undefined;
    for (let wait = FIRST_WAIT; ; wait = Math.min(2 * wait, LONGEST_WAIT)) {
      const wasReachable = lastFailure !== undefined && this.#isNeeded && (await isServerReachable());
      try {
        while (pause !== undefined) await pause;
        const load = this.#load();
        loads.add(load);
        this.#code = await load.finally(() => loads.delete(load));
        await missingStyles();
        this.#setStuck(false);
        this.#tell('here');
        return this.#code;
      } catch (error) {
        // A part may import several files in turn, so a different failure is progress.
        const failure = String(Object(error).cause ?? error);
        // The second probe rules out that the network was lost during this try.
        this.#setStuck(wasReachable && failure === lastFailure && (await isServerReachable()));
        lastFailure = failure;
        this.#error = error;
        this.#tell('missing');
        await this.#pause(wait);
      }
    }
  }

  #setStuck(isStuck: boolean): void {
    const { parts } = stuckParts.getState();
    if (parts.includes(this) !== isStuck)
      stuckParts.setState({ parts: isStuck ? [...parts, this] : parts.filter((part) => part !== this) });
  }

  #tell(state: PartState): void {
    this.#state = state;
    for (const listener of this.#listeners) listener();
  }

  #pause(millis: number): Promise<void> {
    return new Promise((resolve) => {
      const go = () => {
        clearTimeout(timer);
        removeEventListener('online', go);
        resolve();
      };
      const timer = setTimeout(go, millis);
      addEventListener('online', go);
      this.#tryNow = go;
    });
  }
}

/** Addresses of styles that failed to load. The bundler's loader gives each up for ever, and would then refuse its part for ever. */
const failedStyles = new Set<string>();

if (typeof window !== 'undefined') {
  addEventListener('vite:preloadError', (event: VitePreloadErrorEvent) => {
    const style = /^Unable to preload CSS for (\S+)/.exec(event.payload.message)?.[1];
    if (style === undefined) return;
    failedStyles.add(style);
    event.preventDefault();
  });
}

async function missingStyles(): Promise<void> {
  await Promise.all([...failedStyles].map(fetchStyle));
}

function fetchStyle(address: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const link = document.createElement('link');
    link.rel = 'stylesheet';
    link.href = address;
    link.onload = () => {
      failedStyles.delete(address);
      resolve();
    };
    link.onerror = () => {
      link.remove();
      reject(new Error(`no style at ${address}`));
    };
    document.head.append(link);
  });
}
