/** Gets each key's verdict from the linearizability checker's worker. Only keys whose calls have changed are checked again. */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { CallChecker } from '#session';
import type { CallRecord } from '#sim';
import { callsByKey, type KeyVerdict } from '../view/index.ts';

/** The delay in milliseconds during which changes to the calls are batched into one request to the worker. */
const BATCH_MILLIS = 200;

/** A verdict, with the calls that it was computed for. */
interface CachedVerdict {
  readonly calls: readonly CallRecord[];
  readonly verdict: KeyVerdict;
}

interface Verdicts {
  readonly byKey: ReadonlyMap<string, KeyVerdict>;
  /** Checks the keys again whose check has failed. */
  readonly again: () => void;
}

const CHECKING: KeyVerdict = { verdict: 'checking' };

export function useVerdicts(calls: readonly CallRecord[]): Verdicts {
  const groups = useMemo(() => callsByKey(calls), [calls]);
  const [known, setKnown] = useState<ReadonlyMap<string, CachedVerdict>>(new Map());
  const latest = useRef({ groups, known, asked: groups });
  const checker = useRef<CallChecker>(undefined);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const ask = useCallback(() => {
    clearTimeout(timer.current);
    timer.current = undefined;
    const now = latest.current;
    now.asked = now.groups;
    const changed = [...now.groups].filter(([key, records]) => !isCurrent(now.known.get(key), records));
    checker.current?.ask(changed.map(([key, records]) => ({ key, records })));
  }, []);
  useEffect(() => {
    const storeVerdict = (key: string, verdict: KeyVerdict) => {
      const records = latest.current.asked.get(key);
      if (records !== undefined) setKnown((before) => new Map(before).set(key, { calls: records, verdict }));
    };
    checker.current = new CallChecker(storeVerdict, () => {
      for (const [key, records] of latest.current.asked)
        if (!isCurrent(latest.current.known.get(key), records)) storeVerdict(key, { verdict: 'failed' });
    });
    return () => {
      checker.current?.close();
      clearTimeout(timer.current);
      timer.current = undefined;
    };
  }, []);
  useEffect(() => {
    latest.current.known = known;
  }, [known]);
  useEffect(() => {
    latest.current.groups = groups;
    timer.current ??= setTimeout(ask, BATCH_MILLIS);
  }, [groups, ask]);
  const again = useCallback(() => {
    const rest = new Map([...latest.current.known].filter(([, { verdict }]) => verdict.verdict !== 'failed'));
    latest.current.known = rest;
    setKnown(rest);
    ask();
  }, [ask]);
  const byKey = useMemo(() => {
    const verdicts = [...groups].map(([key, records]): [string, KeyVerdict] => {
      const entry = known.get(key);
      return [key, entry !== undefined && isCurrent(entry, records) ? entry.verdict : CHECKING];
    });
    return new Map(verdicts);
  }, [groups, known]);
  return { byKey, again };
}

/** Returns true if the verdict was computed for exactly these calls. */
function isCurrent(known: CachedVerdict | undefined, calls: readonly CallRecord[]): boolean {
  return known !== undefined && known.calls.length === calls.length && known.calls.every((record, i) => record === calls[i]);
}
