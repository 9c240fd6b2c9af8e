/** The log indexes that a step is about. They are drawn whole and kept in sight. */
import { useContext, useMemo } from 'react';
import type { Index } from '#raft';
import type { ShownLogs } from '#view/log';
import { type Mark, marksOf, type Step } from '#view/step';
import type { Catalogue } from '#view/text';
import { useText } from '../../session-context.tsx';
import { SideContext } from '../../state/comparison/comparison.ts';
import { useFocus } from '../../state/stage-scene.ts';
import { useHeadlineStep } from '../../state/steps/step.ts';

/** Both lists have the most important index first. */
interface NamedIndexes {
  /** The indexes that either run of a comparison names. */
  readonly all: readonly Index[];
  /** The indexes that the grid's own run names. */
  readonly own: readonly Index[];
}

/**
 * Playback shows no reason, so only its headline and the marks count then. `steps` are those of `useComparedSteps`, and include `step`.
 * At the harm of a comparison and in a rule's scene, only its subjects count.
 */
export function useNamedIndexes(
  { step, steps }: Pick<ShownLogs, 'step' | 'steps'>,
  marks: readonly Mark[],
  playing: boolean,
  ofHeadline: readonly Index[],
): NamedIndexes {
  const text = useText();
  const named = useFocus()?.namedIndexes;
  const [first, second] = steps;
  const inSentences = useMemo(
    () => [first, second].map((each) => (each === undefined || playing ? [] : indexesInSentences(each, text))),
    [first, second, text, playing],
  );
  if (named !== undefined) return { all: named, own: named.filter((index) => index <= step.history.highestIndex) };
  const marked = steps.map((each) => markedIndexes(each, steps.length === 1 ? marks : each.marks));
  const distinct = (indexes: readonly Index[]): readonly Index[] => [...new Set([...ofHeadline, ...indexes])].filter((index) => index > 0);
  const side = steps.indexOf(step);
  return { all: distinct([...marked, ...inSentences].flat()), own: distinct([marked, inSentences].flatMap((lists) => lists[side] ?? [])) };
}

/** Returns the indexes that playback's headline is about. They stay the same for as long as the headline, so the logs stand still. */
export function useHeadlineIndexes(): readonly Index[] {
  const text = useText();
  const step = useHeadlineStep();
  // The two runs of a comparison share their columns.
  const isCompared = useContext(SideContext) !== undefined;
  return useMemo(() => {
    if (step === undefined || isCompared) return [];
    const { headline } = step.sentences(text, true);
    const inHeadline = headline.parts.flatMap(({ reference }) =>
      reference?.type === 'entry' ? reference.numbers.slice(-MOST_OF_RANGE) : [],
    );
    return [...lostIndexes(step.marks), ...inHeadline, ...step.subject.entries.map(({ index }) => index)];
  }, [step, text, isCompared]);
}

/** A headline names at most two entries of a range, as in "x=7 and a no-op". */
const MOST_OF_RANGE = 2;

/** The sentence about lost entries is about those that hold a command. */
function lostIndexes(marks: readonly Mark[]): readonly Index[] {
  const lost = marksOf(marks, 'lost').flatMap(({ entries }) => entries);
  const writes = lost.filter(({ data }) => data?.length);
  return (writes.length > 0 ? writes : lost).slice(0, MOST_OF_RANGE).map(({ index }) => index);
}

function indexesInSentences(step: Step, text: Catalogue): readonly Index[] {
  const { headline, reason, event, outcome } = step.sentences(text);
  const sentences = [headline, reason, event, ...(outcome?.lines.map((line) => line.text) ?? [])];
  const references = sentences.flatMap((sentence) => sentence?.parts.flatMap(({ reference }) => reference ?? []) ?? []);
  // A range, such as "entries up to 3", is named by its end.
  return references.flatMap(({ type, numbers }) => (type === 'entry' ? numbers.slice(-1) : []));
}

function markedIndexes(step: Step, marks: readonly Mark[]): readonly Index[] {
  // A snapshot's block stays in sight without scrolling.
  const cells = marksOf(marks, 'cell').filter(({ node, index }) => index > (marksOf(marks, 'snapshot', node)[0]?.compacted ?? 0));
  return [
    ...lostIndexes(marks).slice(0, 1),
    ...cells.map(({ index }) => index),
    ...step.frame.violations.map(({ index }) => index),
    ...marksOf(marks, 'tally').flatMap(({ majority }) => (majority.of === 'copies' ? majority.index : [])),
  ];
}
