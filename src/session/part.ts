/**
 * A part of the page that comes after the page itself. A request that fails costs that part alone: it is asked for again by itself, at
 * growing intervals, at once when the network is back, and whenever a person says so.
 */
import { attempt } from './attempt.ts';

/** Milliseconds until the first try after a failure, and at most between two. */
const FIRST_WAIT = 2_000;
const LONGEST_WAIT = 60_000;

/** `missing`: the last try has failed, and another will follow. */
export type PartState = 'coming' | 'missing' | 'here';

/** The loads in progress. */
const loads = new Set<Promise<unknown>>();
let pause: Promise<unknown> | undefined;

/** Runs `work` once the loads in progress have ended, and starts no other load until `work` resolves or `timeout` milliseconds pass. */
export async function whileNotLoading(work: () => Promise<void>, timeout: number): Promise<void> {
  pause ??= attempt(() => Promise.allSettled(loads).then(work), timeout);
  await pause;
  pause = undefined;
}

export class Part<Code> {
  #state: PartState = 'coming';
  #code: Code | undefined;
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
    this.#coming ??= this.#untilHere();
    return this.#coming;
  }

  readonly again = (): void => this.#tryNow();

  async #untilHere(): Promise<Code> {
    for (let wait = FIRST_WAIT; ; wait = Math.min(2 * wait, LONGEST_WAIT)) {
      try {
        if (pause !== undefined) await pause;
        const load = this.#load();
        loads.add(load);
        this.#code = await load.finally(() => loads.delete(load));
        await missingStyles();
        this.#tell('here');
        return this.#code;
      } catch {
        this.#tell('missing');
        await this.#pause(wait);
      }
    }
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
