/** The page's side of the grading worker: reading files and replaying results, with progress and cancel. */
import { useEffect, useMemo, useState } from 'react';
import { create } from 'zustand';
import type { Source } from '#input';
import { startTaskWorker } from '#page/start-task-worker.ts';
import { WorkerHandle } from '#session';
import { useText } from '#ui/session-context.tsx';
import type { MarkReply, MarkRequest, ReadReply, ReadRequest } from '../core/grading-protocol.ts';
import type { Entry, Received, Versions, Worksheet } from '../core/index.ts';
import { notify } from './state.ts';

/** Milliseconds without a reply after which the worker counts as lost. Far more than one submission takes. */
const PATIENCE = 300_000;

const startWorker = (): Worker => startTaskWorker('grading');
const reportFailure = (detail: string): void => notify(({ grade }) => grade.workerFailed(detail));

/** The number of items found so far, while files are being read. */
export const useReading = create<number | undefined>(() => undefined);

/** Ends each running read without a result. */
const runningReads = new Set<() => void>();

export function cancelReading(): void {
  for (const end of runningReads) end();
  notify(({ grade }) => grade.readingCancelled);
}

/** Resolves to undefined if reading is cancelled or fails; a notice then says so. */
export function readSources(sources: readonly Source[]): Promise<readonly Received[] | undefined> {
  return new Promise((resolve) => {
    const received: Received[] = [];
    const end = (outcome?: readonly Received[]): void => {
      worker.end();
      runningReads.delete(end);
      if (runningReads.size === 0) useReading.setState(undefined, true);
      resolve(outcome);
    };
    const worker = new WorkerHandle<ReadRequest, ReadReply>(startWorker, {
      patience: PATIENCE,
      heard: (reply) => {
        if (!runningReads.has(end)) return false;
        if (reply === null) end(received);
        else useReading.setState(received.push(reply), true);
        return reply !== null;
      },
      failed: (detail) => {
        end();
        reportFailure(detail);
      },
    });
    runningReads.add(end);
    useReading.setState((found) => found ?? 0, true);
    worker.ask({ sources });
  });
}

/** Finished marks, by the assignment's fingerprint, the language and the known versions. They outlive the screen, and go with their files. */
const finished = new Map<string, WeakMap<Received, Entry>>();

function finishedFor(key: string): WeakMap<Received, Entry> {
  const marks = finished.get(key) ?? new WeakMap<Received, Entry>();
  finished.set(key, marks);
  return marks;
}

interface Marking {
  /** One for each received item, once all are finished. */
  readonly entries: readonly Entry[] | undefined;
  readonly done: number;
  readonly isStopped: boolean;
  readonly setStopped: (isStopped: boolean) => void;
}

/** Replays the results that have no marks yet. Adding files continues a stopped grading. */
export function useMarking(sheet: Worksheet | undefined, versions: Versions | undefined, received: readonly Received[]): Marking {
  const { language } = useText();
  const [stoppedAt, setStoppedAt] = useState<readonly Received[]>();
  const [, setLatest] = useState<Entry>();
  const isStopped = stoppedAt === received;
  const marks = finishedFor(`${sheet?.fingerprint} ${language} ${Object.keys(versions ?? {}).sort()}`);
  useEffect(() => {
    const waiting = received.filter((each) => !marks.has(each));
    if (sheet === undefined || versions === undefined || isStopped || waiting.length === 0) return undefined;
    let next = 0;
    const worker = new WorkerHandle<MarkRequest, MarkReply>(startWorker, {
      patience: PATIENCE,
      heard: (entry) => {
        marks.set(waiting[next++] as Received, entry);
        setLatest(entry);
        if (next === waiting.length) worker.end();
        return next < waiting.length;
      },
      failed: (detail) => {
        // The result that was being replayed is listed, so that continuing does not meet it again. Before the first reply, the worker may not have loaded.
        const current = waiting[next];
        if (next > 0 && current !== undefined) marks.set(current, { source: current.source, kind: 'failed', detail });
        setStoppedAt(received);
        reportFailure(detail);
      },
    });
    worker.ask({ assignment: sheet.assignment, versions, language, received: waiting });
    return () => worker.end();
  }, [sheet, versions, received, marks, language, isStopped]);
  const done = received.filter((each) => marks.has(each)).length;
  const isComplete = done > 0 && done === received.length;
  const entries = useMemo(() => (isComplete ? received.map((each) => marks.get(each) as Entry) : undefined), [isComplete, received, marks]);
  return { entries, done, isStopped, setStopped: (stop) => setStoppedAt(stop ? received : undefined) };
}
