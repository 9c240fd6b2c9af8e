/** Hooks for the other versions of an assignment that this browser has. */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { features } from '#ui/installed-features.ts';
import {
  type Assignment,
  fingerprintOf,
  isResult,
  pairQuestions,
  type Received,
  type Versions,
  versionsOf,
  type Worksheet,
  withEarlier,
} from '../core/index.ts';
import { notify, useStoredHomework } from './state.ts';
import { gradings } from './stored-grading.ts';
import { homework } from './stored-homework.ts';

/** Returns undefined until the lessons of the other versions have been played. */
export function useVersions(assignment: Assignment | undefined, others: readonly Assignment[]): Versions | undefined {
  const related = others.filter(({ seed }) => seed === assignment?.seed).map(fingerprintOf);
  const key = assignment && [...new Set([fingerprintOf(assignment), ...related.sort()]), ...Object.keys(assignment.earlier ?? {})].join();
  const [ready, setReady] = useState<{ readonly key: string | undefined; readonly versions: Versions }>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the assignments.
  useEffect(() => {
    if (assignment === undefined) return undefined;
    let isCurrent = true;
    versionsOf(assignment, others, features().loadProgram).then(
      (versions) => isCurrent && setReady({ key, versions }),
      (error: unknown) => notify(() => String(error)),
    );
    return () => {
      isCurrent = false;
    };
  }, [key]);
  return ready?.key === key ? ready?.versions : undefined;
}

/** Returns the draft as students get it, with the questions of the versions that they may have answered. */
export function usePublished(draft: Assignment): Assignment | undefined {
  const handedOut = useStoredHomework()
    .allHandedOut()
    .filter(({ seed }) => seed === draft.seed);
  const isCorrected = handedOut.some((each) => fingerprintOf(each) !== fingerprintOf(draft));
  const versions = useVersions(isCorrected ? draft : undefined, handedOut);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `versions` changes with the list.
  const corrected = useMemo(() => versions && withEarlier(draft, handedOut, versions), [draft, versions]);
  return isCorrected ? corrected : draft;
}

export interface GradedVersions {
  readonly versions: Versions | undefined;
  /** Moves the results that are kept for another version to the open one. */
  readonly takeOver: (fingerprint: string) => void;
}

/** Versions with one title have one gradebook, which moves to the version that the lecturer opens. */
export function useGradedVersions(sheet: Worksheet | undefined, received: readonly Received[]): GradedVersions {
  const dropped = useMemo(() => {
    const assignments = received.flatMap((each) => (each.ok && !isResult(each.document) ? each.document : []));
    return [...new Map(assignments.map((each) => [fingerprintOf(each), each])).values()];
  }, [received]);
  const versions = useVersions(sheet?.assignment, [...homework.allHandedOut(), ...dropped]);
  const takeOver = useCallback(
    (fingerprint: string): void => {
      const questions = versions?.[fingerprint];
      if (sheet === undefined || questions === undefined || fingerprint === sheet.fingerprint) return;
      homework.keepHandedOut(sheet.assignment);
      gradings.move(fingerprint, sheet.fingerprint, pairQuestions(questions, sheet.questions));
    },
    [sheet, versions],
  );
  const opened = useRef<Worksheet>(undefined);
  useEffect(() => {
    // Once for each opening, so that two tabs do not take the results from each other.
    if (versions === undefined || opened.current === sheet) return;
    opened.current = sheet;
    for (const fingerprint of gradings.fingerprints())
      if (homework.authored(fingerprint)?.title === sheet?.assignment.title) takeOver(fingerprint);
  }, [sheet, versions, takeOver]);
  return { versions, takeOver };
}
