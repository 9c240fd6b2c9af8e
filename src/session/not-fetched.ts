/** Downloads of code that fail, and work that has to outlast such a failure. */
import { Part } from './part.ts';

/** Code could not be downloaded. The operation that needed it had no effect, and can be repeated. */
export class NotFetched extends Error {
  readonly #download: () => Promise<unknown>;

  /** `download` repeats the request that has failed. */
  constructor(cause: unknown, download: () => Promise<unknown>) {
    super('Code that the run needs could not be downloaded.', { cause });
    this.#download = download;
  }

  /** Repeats the download for as long as the network is down, and resolves once it has succeeded. */
  async whenAvailable(): Promise<void> {
    await new Part(this.#download).fetch();
  }
}

/** Runs a download, and turns its failure into `NotFetched`. */
export async function fetchCode<Code>(download: () => Promise<Code>): Promise<Code> {
  try {
    return await download();
  } catch (error) {
    throw new NotFetched(error, download);
  }
}

interface RetryOptions {
  /** Is called after each failure. */
  readonly onWait?: () => void;
  /** Once this has resolved, the work is not repeated. */
  readonly abandoned?: Promise<void>;
}

/** Repeats `work` whenever the code that it lacked has arrived. Resolves to undefined if it is abandoned. Any other failure rejects. */
export async function untilFetched<Result>(work: () => Promise<Result>, options: RetryOptions = {}): Promise<Result | undefined> {
  const abandoned = options.abandoned === undefined ? [] : [options.abandoned.then(() => false)];
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof NotFetched)) throw error;
      options.onWait?.();
      const isAvailable = await Promise.race([...abandoned, error.whenAvailable().then(() => true)]);
      if (!isAvailable) return undefined;
    }
  }
}
