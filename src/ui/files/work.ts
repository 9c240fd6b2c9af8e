/** One long piece of work at a time, with what it says; it ends with the part of the page that began it. */

import { useCallback, useEffect, useRef, useState } from 'react';
import { EXPORT_WORDS } from '#view/text';
import { useWords } from '../feature-text.ts';

interface WorkStatus {
  readonly text: string;
  readonly bad: boolean;
  /** The message is about a file of a later version. */
  readonly offersUpdate?: boolean;
}

export interface Work {
  readonly said: WorkStatus | undefined;
  readonly busy: boolean;
  say(text: string, bad?: boolean, offersUpdate?: boolean): void;
  run(task: (stop: AbortSignal) => Promise<void>): Promise<void>;
  stop(): void;
}

export function useWork(): Work {
  const { failed } = useWords(EXPORT_WORDS).exports.file;
  const [said, setSaid] = useState<WorkStatus>();
  const [busy, setBusy] = useState(false);
  const running = useRef<AbortController>(undefined);
  const stop = useCallback(() => running.current?.abort(), []);
  useEffect(() => stop, [stop]);
  const say = useCallback((text: string, bad = false, offersUpdate = false) => setSaid({ text, bad, offersUpdate }), []);
  const run = useCallback(
    async (task: (stop: AbortSignal) => Promise<void>) => {
      stop();
      const mine = new AbortController();
      running.current = mine;
      setBusy(true);
      try {
        await task(mine.signal);
      } catch (error) {
        if (!mine.signal.aborted) say(failed(error instanceof Error ? error.message : String(error)), true);
      } finally {
        if (running.current === mine) setBusy(false);
      }
    },
    [stop, say, failed],
  );
  return { said, busy, say, run, stop };
}
