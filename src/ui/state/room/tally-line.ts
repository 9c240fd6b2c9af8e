/** Whether the stage has a line for the step's tally, under its logs or its ring. Without one, every tally stands at its node. */

import { useLayoutEffect } from 'react';
import type { MarkOf } from '#view/step';
import { useSession } from '../context/use-session.ts';
import { sessionState } from '../run-state.ts';

interface TallyLines {
  readonly lines: number;
  /** The keys of the tallies on those lines. Copies are left out, because they change often and never stand at a node as well. */
  readonly drawn: readonly string[];
}

const shown = sessionState<TallyLines>({ lines: 0, drawn: [] });

export function useTallyLines(): TallyLines {
  return shown.useValue();
}

export function tallyKey({ node, majority }: MarkOf<'tally'>): string {
  return `${node} ${majority.of}`;
}

/** Reports the tallies that the caller draws on such a line. */
export function useReportTallies(tallies: readonly MarkOf<'tally'>[]): void {
  const session = useSession();
  const keys = tallies.flatMap((tally) => (tally.majority.of === 'copies' ? [] : tallyKey(tally))).join();
  useLayoutEffect(() => {
    if (keys === '') return undefined;
    const own = keys.split(',');
    shown.set(session, { drawn: [...shown.get(session).drawn, ...own] });
    // The logs of an export report the same keys, so each is removed only once.
    return () => shown.set(session, { drawn: own.reduce((rest, key) => rest.toSpliced(rest.indexOf(key), 1), shown.get(session).drawn) });
  }, [session, keys]);
}

/** Reports such a line while the caller is mounted. */
export function useReportTallyLine(): void {
  const session = useSession();
  useLayoutEffect(() => {
    const add = (count: number): void => shown.set(session, { lines: shown.get(session).lines + count });
    add(1);
    return () => add(-1);
  }, [session]);
}
