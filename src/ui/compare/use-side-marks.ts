/** Decides what one side of a comparison draws at the current position. */
import { useMemo } from 'react';
import { mapPair, type Side } from '#sim';
import { askedMessage, harmMarks, isMessageOfScene, type StorySide, sceneMarks } from '#view/compare';
import { cursorOf, type OpenComparison, runWithoutScenes, type SideMarks } from '../state/comparison.ts';
import type { StoryLayout } from './story-layout.ts';
import type { Position } from './use-position.ts';

export function useSideMarks(open: OpenComparison, side: Side, position: Position, picture: StoryLayout | undefined): SideMarks {
  const { sides, difference, harm, outcome } = position;
  const { scene, isBeforeDecision = false } = position.story ?? {};
  const cursor = sides && cursorOf(open.comparison.sessions[side]);
  const step = sides?.[side].hasMarks ? sides[side].step : 0;
  const node = harm?.subject.node ?? scene?.node ?? difference?.node ?? 0;
  const hasOutcome = outcome !== undefined;
  return useMemo(() => {
    const { comparison, rule, story, storyRuns } = open;
    const runs = mapPair(comparison.sessions, runWithoutScenes);
    const ordinary: SideMarks = {
      ...{ open, side, cursor, step, node, picture, isBeforeDecision },
      isAtResult: hasOutcome,
      isAboutState: hasOutcome,
      namedIndexes: harm?.subject.index === undefined ? undefined : [harm.subject.index],
      chooseMarks: harm && ((marks) => harmMarks(runs, harm.frames, side, harm.subject, marks)),
    };
    if (!(rule && story && storyRuns && scene && picture)) return ordinary;
    const shown: StorySide = { story, scene, side, picture, subject: rule.pair.subject, frames: storyRuns[side].frames };
    return {
      ...ordinary,
      isAtResult: true,
      isAboutState: hasOutcome || scene.kind === 'situation',
      namedIndexes: picture.named.get(scene),
      chooseMarks: (marks) => sceneMarks(shown, runs, marks),
      askedMessage: scene.kind === 'question' ? askedMessage(shown) : undefined,
      showsMessage: (flight) => isMessageOfScene(shown, flight),
    };
  }, [open, side, cursor, picture, hasOutcome, step, node, harm, scene, isBeforeDecision]);
}
