/** A model of what a browser does around a service worker: its life cycle, Cache Storage and the network. It runs the built worker. */
import { createHash } from 'node:crypto';

export const SCOPE = 'https://host.example/lab/';

export interface Build {
  /** The text of each file by its address; the worker's script is not among them. */
  readonly files: ReadonlyMap<string, string>;
  readonly worker: (globals: object) => void;
}

export type StorageFault = 'none' | 'full' | 'rejects' | 'hangs';
export type HostFault = 'none' | 'edits HTML' | 'edits scripts' | 'lacks a file';

interface Worker {
  readonly build: Build;
  readonly listeners: Map<string, (event: object) => void>;
}

export class BrowserModel {
  /** The text of each file by address, for each cache by name. */
  readonly caches = new Map<string, Map<string, string>>();
  deployed: Build;
  storage: StorageFault = 'none';
  host: HostFault = 'none';
  /** The number of requests that succeed before the network is lost. */
  requestsLeft = Number.POSITIVE_INFINITY;
  openPages = 0;
  /** The host's answer to a request for the worker's script. */
  scriptResponse: ResponseInit = { status: 200 };
  isUnregistered = false;
  /** Called before a worker deletes a cache. */
  onDelete: (name: string) => void = () => {};
  readonly registration = {
    scope: SCOPE,
    unregister: async (): Promise<void> => {
      this.isUnregistered = true;
    },
    installing: null as Worker | null,
    waiting: null as Worker | null,
    active: null as Worker | null,
  };
  readonly #random: () => number;
  readonly #pending = new Set<Promise<unknown>>();
  readonly #timers = new Set<{ readonly due: number; readonly fire: () => void }>();
  #now = 0;
  #skipsWaiting = false;

  /** `random` returns numbers in [0, 1) that decide how concurrent operations interleave. */
  constructor(deployed: Build, random: () => number) {
    this.deployed = deployed;
    this.#random = random;
  }

  /** Runs `work` and all events that it causes. Timers fire only when nothing else can proceed. */
  async settle(work: Promise<unknown>): Promise<void> {
    this.#track(work);
    while (this.#pending.size > 0) {
      await new Promise(setImmediate);
      const [next] = [...this.#timers].sort((a, b) => a.due - b.due);
      if (this.#pending.size === 0) break;
      if (next === undefined) throw new Error('An event never ends.');
      this.#timers.delete(next);
      this.#now = next.due;
      next.fire();
    }
    await work;
    const { waiting } = this.registration;
    if (waiting === null || (this.openPages > 0 && this.registration.active !== null && !this.#skipsWaiting)) return;
    Object.assign(this.registration, { active: waiting, waiting: null });
    this.#skipsWaiting = false;
    await this.settle(this.#dispatch(waiting, 'activate'));
  }

  /** Returns the text that a page receives; undefined for a network error or an error status. */
  async request(url: string, mode: 'navigate' | 'cors'): Promise<string | undefined> {
    const request = { url, mode, method: 'GET' };
    let response: Promise<Response> | undefined;
    const respondWith = (given: Promise<Response>) => {
      response = given;
    };
    if (this.registration.active !== null) void this.#dispatch(this.registration.active, 'fetch', { request, respondWith });
    const received = await (response ?? this.#fetch(request)).catch(() => undefined);
    return received?.ok === true ? received.text() : undefined;
  }

  /** Installs the host's worker if it is new. */
  async update(): Promise<void> {
    const { installing, waiting, active } = this.registration;
    if (installing !== null || this.requestsLeft <= 0 || (waiting ?? active)?.build === this.deployed) return;
    const worker: Worker = { build: this.deployed, listeners: new Map() };
    worker.build.worker(this.#globals(worker));
    this.registration.installing = worker;
    await this.#dispatch(worker, 'install');
    Object.assign(this.registration, { installing: null, waiting: worker });
  }

  /** Sends a message to the newest worker and returns its reply. */
  async send(data: string): Promise<unknown> {
    const worker = this.registration.waiting ?? this.registration.active;
    let reply: unknown;
    const postMessage = (given: unknown) => {
      reply = given;
    };
    if (worker !== null) await this.#dispatch(worker, 'message', { data, ports: [{ postMessage }] });
    return reply;
  }

  #dispatch({ listeners }: Worker, type: string, fields: object = {}): Promise<unknown> {
    const extensions: Promise<unknown>[] = [];
    listeners.get(type)?.({ ...fields, waitUntil: (work: Promise<unknown>) => extensions.push(this.#track(work)) });
    return Promise.all(extensions);
  }

  #track(work: Promise<unknown>): Promise<unknown> {
    const forget = () => this.#pending.delete(work);
    this.#pending.add(work);
    work.then(forget, forget);
    return work;
  }

  #globals({ listeners }: Worker): object {
    return {
      self: {
        registration: this.registration,
        addEventListener: (type: string, listener: (event: object) => void) => listeners.set(type, listener),
        skipWaiting: async () => {
          this.#skipsWaiting = true;
        },
        clients: { claim: async () => {}, matchAll: async () => Array.from({ length: this.openPages }) },
      },
      caches: this.#cacheStorage(),
      fetch: (request: string | { url: string }) => this.#fetch(typeof request === 'string' ? { url: request } : request),
      crypto: { subtle: { digest: async (_: string, bytes: ArrayBuffer) => createHash('sha256').update(Buffer.from(bytes)).digest() } },
      setTimeout: (fire: () => void, delay: number) => {
        const timer = { due: this.#now + delay, fire };
        this.#timers.add(timer);
        return timer;
      },
      clearTimeout: (timer: never) => this.#timers.delete(timer),
    };
  }

  async #delay(): Promise<void> {
    for (let ticks = Math.floor(this.#random() * 30); ticks > 0; ticks -= 1) await undefined;
  }

  async #fetch({ url }: { readonly url: string }): Promise<Response> {
    await this.#delay();
    if (this.requestsLeft <= 0) throw new TypeError('Failed to fetch');
    this.requestsLeft -= 1;
    if (url === `${SCOPE}service-worker.js`) return new Response('', this.scriptResponse);
    const address = url.replace(/\?.*/, '');
    const text = this.deployed.files.get(address);
    const page = this.deployed.files.get(SCOPE);
    // Many hosts answer a missing file with their start page.
    if (this.host === 'lacks a file' && address.endsWith('.html')) return new Response(page);
    if (text === undefined) return new Response('', { status: 404 });
    const isEdited = this.host === (text.includes('</head>') ? 'edits HTML' : address.endsWith('.js') && 'edits scripts');
    return new Response(isEdited ? `${text}\n<!-- host -->` : text);
  }

  #cacheStorage(): object {
    const operation = async <T>(isWrite: boolean, perform: () => T): Promise<T> => {
      await this.#delay();
      if (this.storage === 'hangs') await new Promise(() => {});
      if (this.storage === 'rejects') throw new DOMException('Refused', 'SecurityError');
      if (this.storage === 'full' && isWrite) throw new DOMException('Full', 'QuotaExceededError');
      return perform();
    };
    const cacheOf = (entries: Map<string, string>) => ({
      keys: () => operation(false, () => [...entries.keys()].map((url) => ({ url }))),
      delete: (url: string) => operation(false, () => entries.delete(url)),
      put: async (url: string, response: Response) => {
        const text = await response.text();
        await operation(true, () => entries.set(url, text));
      },
    });
    return {
      keys: () => operation(false, () => [...this.caches.keys()]),
      has: (name: string) => operation(false, () => this.caches.has(name)),
      open: (name: string) =>
        operation(!this.caches.has(name), () => {
          const entries = this.caches.get(name) ?? new Map<string, string>();
          this.caches.set(name, entries);
          return cacheOf(entries);
        }),
      match: (url: string, { cacheName }: { cacheName: string }) =>
        operation(false, () => {
          const text = this.caches.get(cacheName)?.get(url);
          return text === undefined ? undefined : new Response(text);
        }),
      delete: (name: string) =>
        operation(false, () => {
          this.onDelete(name);
          return this.caches.delete(name);
        }),
    };
  }
}
