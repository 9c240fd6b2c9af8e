/**
 * A lock between tabs over a BroadcastChannel, for pages without Web Locks, such as those on plain http. The holder answers every question.
 * A tab that hears no answer takes the lock; of several that ask at once, the one with the smallest token does.
 *
 * A busy holder is silent too, so two tabs can end up with the lock. They hear each other once both run, and the later one gives it up.
 */
import { attemptNow } from '../attempt.ts';

/** Milliseconds within which a holder is expected to answer. */
const ANSWER_TIME = 500;
/** Milliseconds between two questions, since a tab that is killed sends nothing. */
const ASK_INTERVAL = 2_000;

type Message =
  | { readonly type: 'ask'; readonly token: number }
  /** `since` is the time at which the sender took the lock. It is absent if the sender only goes first among those that ask. */
  | { readonly type: 'held'; readonly token: number; readonly since?: number }
  | { readonly type: 'free' };

export class ChannelLock {
  /** Undefined if the browser has no channels. Every tab then takes the lock. */
  readonly #channel: BroadcastChannel | undefined;
  readonly #signal: AbortSignal;
  readonly #token = crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
  #onMessage: (message: Message) => void = () => {};

  /** `signal` releases the lock and closes the channel. */
  constructor(name: string, signal: AbortSignal) {
    this.#signal = signal;
    this.#channel = attemptNow(() => new BroadcastChannel(name));
    this.#channel?.addEventListener('message', ({ data }) => this.#onMessage(data));
    // Deferred, so that `hold` can still announce the release.
    signal.addEventListener('abort', () => queueMicrotask(() => this.#channel?.close()));
  }

  /** Asks once, and returns whether another tab objects within `timeout` milliseconds. */
  async isHeld(timeout = ANSWER_TIME): Promise<boolean> {
    this.#send({ type: 'ask', token: this.#token });
    return this.#receive('held', timeout);
  }

  /** Resolves when no other tab holds the lock. Calls `onHeld` each time one does. */
  async untilFree(onHeld: () => void): Promise<void> {
    while (!this.#signal.aborted && (await this.isHeld())) {
      onHeld();
      await this.#receive('free', ASK_INTERVAL);
    }
  }

  /**
   * Holds the lock. Resolves when it is released, or when an earlier holder turns out to be alive. `isAssumed`: the lock was taken after
   * silence. The claim is then repeated, because a paused tab can miss messages.
   */
  hold(isAssumed: boolean): Promise<void> {
    const [since, token] = [Date.now(), this.#token];
    const announce = () => this.#send({ type: 'held', token, since });
    const free = () => this.#send({ type: 'free' });
    return new Promise((resolve) => {
      const timer = isAssumed ? setInterval(announce, ASK_INTERVAL) : undefined;
      const end = () => {
        clearInterval(timer);
        this.#onMessage = () => {};
        removeEventListener('pagehide', free);
        removeEventListener('pageshow', announce);
        resolve();
      };
      this.#onMessage = (other) => {
        if (other.type === 'ask') announce();
        if (other.type !== 'held' || other.since === undefined) return;
        if ((other.since - since || other.token - token) < 0) end();
        else announce();
      };
      addEventListener('pagehide', free);
      addEventListener('pageshow', announce);
      this.#signal.addEventListener('abort', () => {
        attemptNow(() => this.#channel?.postMessage({ type: 'free' } satisfies Message));
        end();
      });
      announce();
    });
  }

  /** Returns whether a message of this type arrives within `timeout` milliseconds. */
  #receive(type: Message['type'], timeout: number): Promise<boolean> {
    return new Promise((resolve) => {
      setTimeout(() => resolve(false), timeout);
      this.#onMessage = (message) => {
        if (message.type === type) resolve(true);
        if (message.type === 'ask' && this.#token < message.token) this.#send({ type: 'held', token: this.#token });
      };
    });
  }

  #send(message: Message): void {
    if (!this.#signal.aborted) attemptNow(() => this.#channel?.postMessage(message));
  }
}
