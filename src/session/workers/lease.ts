/**
 * Which tab writes the disks of an identity: the one that holds its lock. A duplicated tab remembers the identity of its original, finds the
 * lock held, and only looks on, until the original is gone or until it takes an identity of its own.
 */
import { ChannelLock } from './channel-lock.ts';
import { type Identity, lockOf, randomName } from './databases.ts';
import { acquireWebLock } from './web-lock.ts';

const IDENTITY_KEY = 'flotilla/identity';

/** Stands there while this tab has left its page and the next one has not come: then the lock is still that of the old page. */
const LEFT_KEY = 'flotilla/left';

/** How long the lock may take to come, in milliseconds: from the tab's own old page, and from a page that ended without a word. After that it is another tab's. */
const PATIENCE = { own: 10_000, unknown: 250 };

export interface Lease {
  /** Settles soon: from then on `isMine` tells. */
  readonly decided: Promise<void>;
  /** Under which this tab writes; pending while another tab does. It is another promise after `onLost`. */
  readonly identity: Promise<Identity>;
  /** The identity that it has or waits for; empty before it is known. */
  id(): string;
  isMine(): boolean;
  /** The other tab is gone, and this one writes in its place. */
  onTaken(listener: () => void): void;
  /** The tab that seemed to be gone was only busy, so this one waits again. */
  onLost(listener: () => void): void;
  /** From now on this tab writes under an identity of its own. Nothing changes when it writes already. */
  startAnew(): Promise<void>;
  /** Lets the next tab have it. */
  release(): void;
}

/** A storage that refuses (switched off, full) forgets the identity at the next reload; `identity.trouble` says so. */
export function webLease(storage: Pick<Storage, 'getItem' | 'setItem'> | undefined): Lease {
  return new WebLease(storage);
}

class WebLease implements Lease {
  readonly decided: Promise<void>;
  identity: Promise<Identity>;
  readonly #storage: Pick<Storage, 'getItem' | 'setItem'> | undefined;
  #settle: (identity: Identity) => void = () => {};
  #id = '';
  #mine = false;
  /** Ends the wait for the current identity, or releases it. */
  #claim = new AbortController();
  #taken: () => void = () => {};
  #lost: () => void = () => {};

  constructor(storage: Pick<Storage, 'getItem' | 'setItem'> | undefined) {
    this.#storage = storage;
    this.identity = this.#pendingIdentity();
    this.decided = this.#begin();
    addEventListener('pagehide', () => remember(storage, LEFT_KEY, 'yes'));
    addEventListener('pageshow', () => remember(storage, LEFT_KEY, ''));
  }

  id(): string {
    return this.#id;
  }

  isMine(): boolean {
    return this.#mine;
  }

  onTaken(listener: () => void): void {
    this.#taken = listener;
  }

  onLost(listener: () => void): void {
    this.#lost = listener;
  }

  async startAnew(): Promise<void> {
    if (this.#mine) return;
    this.#claim.abort();
    this.#claim = new AbortController();
    const id = randomName();
    const isKept = remember(this.#storage, IDENTITY_KEY, id);
    await new Promise<void>((taken) => this.#hold({ id, returning: false, ...(!isKept && { trouble: 'not-kept' }) }, taken, () => {}));
  }

  release(): void {
    this.#claim.abort();
  }

  #pendingIdentity(): Promise<Identity> {
    return new Promise((resolve) => {
      this.#settle = resolve;
    });
  }

  #begin(): Promise<void> {
    const id = remembered(this.#storage, IDENTITY_KEY);
    if (id === undefined) return this.startAnew();
    const patience = pause(remembered(this.#storage, LEFT_KEY) ? PATIENCE.own : PATIENCE.unknown);
    return new Promise((resolve) => {
      let isDecided = false;
      const decide = () => {
        isDecided = true;
        resolve();
      };
      const onTaken = () => (isDecided ? this.#taken() : decide());
      void this.#hold({ id, returning: true }, onTaken, () => void patience.then(decide));
    });
  }

  /**
   * Waits for the identity's lock and holds it until `release` or the end of the page. Calls `onHeld` while another tab has it.
   * The holder of a Web Lock answers on the channel too, because Web Locks may fail in one tab and work in another.
   */
  async #hold(identity: Identity, onTaken: () => void, onHeld: () => void): Promise<void> {
    this.#id = identity.id;
    const { signal } = this.#claim;
    const channel = new ChannelLock(lockOf(identity.id), signal);
    let releaseWebLock = await acquireWebLock(lockOf(identity.id), signal, onHeld);
    // No other tab knows a new identity.
    if (releaseWebLock === undefined && identity.returning) await channel.untilFree(onHeld);
    for (let notify = onTaken; !signal.aborted; notify = () => this.#taken()) {
      this.#mine = true;
      this.#settle(identity);
      notify();
      await channel.hold(releaseWebLock === undefined && identity.returning);
      if (signal.aborted) return;
      releaseWebLock?.();
      releaseWebLock = undefined;
      this.#mine = false;
      this.identity = this.#pendingIdentity();
      this.#lost();
      await channel.untilFree(onHeld);
    }
  }
}

function remembered(storage: Pick<Storage, 'getItem'> | undefined, key: string): string | undefined {
  try {
    return storage?.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

function remember(storage: Pick<Storage, 'setItem'> | undefined, key: string, value: string): boolean {
  try {
    storage?.setItem(key, value);
    return storage !== undefined;
  } catch {
    return false;
  }
}

function pause(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}
