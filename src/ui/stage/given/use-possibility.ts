/** Whether the logs can occur. Broken rules are found at once; the search for a history runs in a worker. */

import { useEffect, useMemo, useRef, useState } from 'react';
import { flawsOf, type Possibility } from '#scenario';
import { WorkerHandle } from '#session';
import type { GivenLogs } from '#sim';
import { useSetup } from '../../session-context.tsx';
import type { HistoryRequest } from './history-worker.ts';

export type SearchResult = Possibility | { readonly verdict: 'searching' } | { readonly verdict: 'failed' };

/** Milliseconds after which a silent worker counts as lost. Far more than the search's budget takes. */
const PATIENCE = 120_000;

const SEARCHING: SearchResult = { verdict: 'searching' };

class HistorySearcher {
  #worker: WorkerHandle<HistoryRequest, Possibility> | undefined;
  /** Present while a search runs. */
  #answer: ((result: SearchResult) => void) | undefined;

  /** A search that is still running is ended, and never answers. */
  search(request: HistoryRequest, answer: (result: SearchResult) => void): void {
    if (this.#answer !== undefined) this.close();
    this.#answer = answer;
    this.#worker ??= new WorkerHandle(() => new Worker(new URL('./history-worker.ts', import.meta.url), { type: 'module' }), {
      patience: PATIENCE,
      heard: (possibility) => {
        this.#answer?.(possibility);
        this.#answer = undefined;
        return false;
      },
      failed: () => {
        this.#answer?.({ verdict: 'failed' });
        this.close();
      },
    });
    this.#worker.ask(request);
  }

  close(): void {
    this.#worker?.end();
    this.#worker = undefined;
    this.#answer = undefined;
  }
}

export function usePossibility(logs: GivenLogs): SearchResult {
  const flaws = useMemo(() => flawsOf(logs), [logs]);
  const { algorithm } = useSetup();
  const searcher = useRef(new HistorySearcher()).current;
  const [found, setFound] = useState<{ readonly logs: GivenLogs; readonly result: SearchResult }>();
  useEffect(() => () => searcher.close(), [searcher]);
  useEffect(() => {
    searcher.search({ logs, algorithm }, (result) => setFound({ logs, result }));
  }, [logs, algorithm, searcher]);
  const result = found?.logs === logs ? found.result : SEARCHING;
  // A broken rule is shown at once. The search then tells whether higher terms would avoid it.
  return flaws.length > 0 && result.verdict !== 'impossible' ? { verdict: 'impossible', flaws } : result;
}
