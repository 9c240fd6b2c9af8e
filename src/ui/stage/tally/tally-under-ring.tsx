/** The step's tally where the stage has no logs. */
import type { ReactNode } from 'react';
import { TALLY_LINE, TALLY_SCALE } from '#view/log';
import { type Box, widthOf } from '#view/stage';
import { useSetup, useText } from '../../session-context.tsx';
import { useReportTallyLine } from '../../state/room/tally-line.ts';
import { useStoryPicture } from '../../state/stage-scene.ts';
import { useIsTimeRunning, useMarks, useStep } from '../../state/steps/step.ts';
import { useStepCause } from '../ring/flight/step-cause.ts';
import { LargeTallies, useRankedTallies, wordTallies } from './large-tallies.tsx';

const MARGIN = 12;
/** The narrowest stage whose tally is magnified, and the width that a tally with its sentence usually has. */
const MAGNIFIED_FROM = 600;
const USUAL_WIDTH = 340;

export function TallyUnderRing({ box }: { readonly box: Box }): ReactNode {
  const text = useText();
  const { logs } = useSetup();
  const step = useStep();
  const isStory = useStoryPicture() !== undefined;
  const sender = useStepCause().cause?.message.from;
  // In a story's rows, votes stand beside their candidate, unless the name of its request has that place.
  const unplaced = useRankedTallies(step, useMarks()).filter(
    ({ node, majority }) => !(isStory && majority.of === 'votes' && node !== sender),
  );
  // In an incident, another member often campaigns meanwhile. Its large tally would seem to belong to the paused step.
  const isPausedIncident = !useIsTimeRunning() && logs !== undefined;
  const involved = [...step.subject.nodes, step.event?.message?.from];
  const tallies = isPausedIncident ? unplaced.filter(({ node }) => involved.includes(node)) : unplaced;
  useReportTallyLine();
  const width = widthOf(box);
  const scale = width >= MAGNIFIED_FROM ? TALLY_SCALE : 1;
  // The slots keep their place while the sentence changes.
  const left = Math.max(MARGIN, (width - USUAL_WIDTH * scale) / 2);
  const room = { width: (width - left - MARGIN) / scale, lines: scale > 1 ? 1 : 2 };
  const ranked = wordTallies(tallies, step.frame, room, text, logs?.members);
  // Rival candidates keep their lines, whichever of them the step is about.
  const isElection = ranked.every(({ mark }) => mark.majority.of === 'votes');
  const lines = isElection ? ranked.toSorted((a, b) => a.mark.node - b.mark.node) : ranked;
  return <LargeTallies {...{ lines, width, left, scale }} frame={step.frame} height={Math.ceil(room.lines * scale * TALLY_LINE)} />;
}
