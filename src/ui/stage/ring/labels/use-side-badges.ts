/** The forecast in the heading of each side of a partition. */

import type { NodeId } from '#raft';
import { badgeWordings, partitionGroups, sidesOf } from '#view/network';
import { useSetup, useText } from '../../../session-context.tsx';
import { useIsAsking, useStoryPicture } from '../../../state/stage-scene.ts';
import { useShownFrame } from '../../../state/steps/shown-frame.ts';
import { useStep } from '../../../state/steps/step.ts';
import { useIsSceneAboutVoters } from './use-scene-subject.ts';

export interface SideBadge {
  readonly nodes: readonly NodeId[];
  /** Longest first; empty if the side has no badge. */
  readonly wordings: readonly string[];
  /** It is drawn in the colour of success. */
  readonly isGood: boolean;
}

/** Returns one badge for each side, or none at all. The forecast is costly, so pass false where no badge is drawn. */
export function useSideBadges(isWanted: boolean = true): readonly SideBadge[] {
  const [frame] = useShownFrame();
  const setup = useSetup();
  const text = useText();
  // A badge says who can commit, which may be the answer to a lesson's question.
  const isAsking = useIsAsking();
  // In a rule's story it would do the same, and later stand on one side only, because a broken rule has no forecast.
  const isStory = useStoryPicture() !== undefined;
  // In a scene about votes or two majorities, a badge's count would be read as theirs.
  const isCounting = useIsSceneAboutVoters();
  // In a scene about an entry, the partition recedes.
  const isQuiet = useStep().scene?.points?.some((point) => typeof point === 'object' && 'entry' in point) ?? false;
  if (!isWanted || isAsking || isStory || isCounting || sidesOf(frame.nodes.length, frame.links).length < 2) return [];
  return partitionGroups(frame, setup, sidesOf).map((side) => ({
    nodes: side.nodes,
    wordings: side.nodes.length > 1 ? badgeWordings(text.network, side) : [],
    isGood: side.canCommit && !isQuiet,
  }));
}
