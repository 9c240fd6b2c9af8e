/** Hooks for the other versions of an assignment that this browser has. */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { features } from '#ui/installed-features.ts';
import {
  type Assignment,
  answerFor,
  chooseVersion,
  fingerprintOf,
  type GradingVersion,
  isResult,
  pairQuestions,
  type Received,
  type VersionAnswer,
  type VersionChoice,
  type Versions,
  versionsOf,
  type Worksheet,
  withEarlier,
} from '../core/index.ts';
import { showView } from './route.ts';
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

interface GradingVersionState {
  /** Undefined without an assignment. */
  readonly choice: VersionChoice | undefined;
  /** The open version is the one that grades, so scores may be shown. */
  readonly isSettled: boolean;
  readonly answer: (version: GradingVersion) => void;
}

/** Adds the versions that students answered to the options, so that the lecturer can return to one after the results have moved. */
function withAnswered(choice: VersionChoice, { seed }: Assignment, received: readonly Received[]): VersionChoice {
  const answered = new Set(received.flatMap((each) => (each.ok && isResult(each.document) ? each.document.assignment : [])));
  for (const { assignment } of choice.options) answered.delete(fingerprintOf(assignment));
  const copies = [...answered].flatMap((fingerprint) => homework.handedOut(fingerprint) ?? []).filter((copy) => copy.seed === seed);
  return { ...choice, options: [...choice.options, ...copies.map((assignment) => ({ assignment }))] };
}

/** Finds the version that grades the open results, and opens it if it is another one. */
export function useGradingVersion(
  open: Assignment | undefined,
  received: readonly Received[],
  stored: VersionAnswer | undefined,
): GradingVersionState {
  // The drafts are no dependency, so that the results do not follow each keystroke in another tab.
  const choice = useMemo(
    () => open && withAnswered(chooseVersion(open, received, homework.drafts(), stored), open, received),
    [open, received, stored],
  );
  const chosen = choice?.chosen;
  const isSettled = open === undefined || (chosen !== undefined && fingerprintOf(chosen.assignment) === fingerprintOf(open));
  useEffect(() => {
    if (open === undefined || chosen === undefined || isSettled) return;
    homework.keepHandedOut(open);
    void showView('grade', chosen.assignment, { replace: true, id: chosen.id });
  }, [open, chosen, isSettled]);
  const answer = (version: GradingVersion): void => {
    if (open === undefined || choice === undefined) return;
    homework.keepHandedOut(open);
    gradings.choose(fingerprintOf(open), { gradedWith: answerFor(choice, version) });
    if (version.id === undefined) void showView('grade', version.assignment, { replace: true });
  };
  return { choice, isSettled, answer };
}

/** True if the results that are kept under `fingerprint` belong with the open version. */
function isGradedBy(open: Assignment, fingerprint: string): boolean {
  const kept = homework.authored(fingerprint);
  if (kept?.seed !== open.seed) return false;
  const [own, drafts] = [fingerprintOf(open), homework.drafts()];
  const { received, choices } = gradings.read(fingerprint);
  const isInTeach = drafts.some(([, draft]) => fingerprintOf(draft) === own);
  return [choices.gradedWith, gradings.read(own).choices.gradedWith ?? choices.gradedWith].some((answer) => {
    const { chosen, title } = chooseVersion(kept, received, drafts, answer);
    if (chosen === undefined) return false;
    // Where no assignment in Teach grades, the results follow the file or link that the lecturer opens.
    return chosen.id === undefined ? !isInTeach && [kept.title, title].includes(open.title) : fingerprintOf(chosen.assignment) === own;
  });
}

export interface GradedVersions {
  readonly versions: Versions | undefined;
  /** Moves the results that are kept for another version to the open one, at the lecturer's request. */
  readonly takeOver: (fingerprint: string) => void;
}

/** The versions of an assignment have one gradebook, which moves to the version that grades when that is opened. */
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
      if (sheet !== undefined && isGradedBy(sheet.assignment, fingerprint)) takeOver(fingerprint);
  }, [sheet, versions, takeOver]);
  const takeOverAndRemember = (fingerprint: string): void => {
    if (sheet === undefined) return;
    const choice = chooseVersion(sheet.assignment, gradings.read(fingerprint).received, homework.drafts());
    const version = choice.options.find(({ assignment }) => fingerprintOf(assignment) === sheet.fingerprint);
    takeOver(fingerprint);
    gradings.choose(sheet.fingerprint, { gradedWith: answerFor(choice, version ?? { assignment: sheet.assignment }) });
  };
  return { versions, takeOver: takeOverAndRemember };
}
