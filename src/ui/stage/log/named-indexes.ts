/** The log indexes that a step is about. They are drawn whole and kept in sight. */
import { useMemo } from 'react';
import type { Index } from '#raft';
import { type Mark, marksOf, type Step } from '#view/step';
import type { Catalogue } from '#view/text';
import { useText } from '../../session-context.tsx';
import { useFocus } from '../../state/stage-scene.ts';

/**
 * Returns the indexes, the most important first. Playback shows no reason, so only the marks count then. `steps` are those of
 * `useComparedSteps`; at the harm of a comparison and in a rule's scene, only its subjects count.
 */
export function useNamedIndexes(steps: readonly Step[], marks: readonly Mark[], playing: boolean): readonly Index[] {
  const text = useText();
  const named = useFocus()?.namedIndexes;
  const [first, second] = steps;
  const inSentences = useMemo(
    () => [first, second].flatMap((step) => (step === undefined || playing ? [] : indexesInSentences(step, text))),
    [first, second, text, playing],
  );
  if (named !== undefined) return named;
  const marked = steps.flatMap((step) => markedIndexes(step, steps.length === 1 ? marks : step.marks));
  return [...new Set([...marked, ...inSentences])].filter((index) => index > 0);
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
  const lost = marksOf(marks, 'lost').flatMap(({ entries }) => entries);
  // The sentence about lost entries names the first that holds a command.
  const lostFirst = lost.find(({ data }) => data?.length) ?? lost[0];
  return [
    ...(lostFirst === undefined ? [] : [lostFirst.index]),
    ...cells.map(({ index }) => index),
    ...step.frame.violations.map(({ index }) => index),
    ...marksOf(marks, 'tally').flatMap(({ majority }) => (majority.of === 'copies' ? majority.index : [])),
  ];
}
