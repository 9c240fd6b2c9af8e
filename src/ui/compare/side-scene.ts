/** Directs the two stages of a comparison: what each draws at the current position. */
import { useLayoutEffect } from 'react';
import type { Session } from '#session';
import { mapPair, SIDES, type Side } from '#sim';
import { askedMessage, harmMarks, isMessageOfScene, isOnTopic, type StoryPicture, type StorySide, sceneMarks } from '#view/compare';
import { useText } from '../session-context.tsx';
import { cursorOf, type OpenComparison, runWithoutScenes } from '../state/comparison/comparison.ts';
import { type StageFocus, type StageScene, type StoryScene, stageScene } from '../state/stage-scene.ts';
import { useStoryLayout } from './story-layout.ts';
import { type Position, usePosition, useTitles } from './use-position.ts';
import { useStoryHeadline } from './use-story-headline.ts';

type SideScene = Pick<StageScene, 'story' | 'focus'>;

interface SideOfStory {
  readonly picture: StoryPicture;
  readonly runName: string;
  /** The headline, the line under it and this run's caption. */
  readonly sentences: readonly string[];
}

function sideScene(open: OpenComparison, side: Side, position: Position, told: SideOfStory | undefined): SideScene {
  const focus = comparedFocus(open, side, position);
  if (told === undefined || position.story === undefined) return { story: undefined, focus };
  const { picture, runName, sentences } = told;
  const { scene, destination, isBeforeDecision, isShared } = position.story;
  const story: StoryScene = {
    picture,
    showsMark: (mark) => isOnTopic(mark, picture),
    runName: isShared ? undefined : runName,
    isBeforeDecision,
    isBetweenScenes: destination !== undefined,
  };
  if (!(focus && scene && open.rule && open.story && open.storyRuns)) return { story, focus };
  const runs = mapPair(open.comparison.sessions, runWithoutScenes);
  const shown: StorySide = {
    story: open.story,
    scene,
    side,
    picture,
    subject: open.rule.pair.subject,
    frames: open.storyRuns[side].frames,
  };
  return {
    story,
    focus: {
      ...focus,
      kind: 'scene',
      isAboutState: scene.kind === 'situation' || scene.kind === 'harm',
      namedIndexes: scene.entries,
      chooseMarks: (marks) => sceneMarks(shown, runs, marks),
      askedMessage: scene.kind === 'question' ? askedMessage(shown) : undefined,
      showsMessage: (flight) => isMessageOfScene(shown, flight),
      sentences,
    },
  };
}

/** Returns undefined during playback. */
function comparedFocus({ comparison }: OpenComparison, side: Side, position: Position): StageFocus | undefined {
  const { sides, difference, harm, outcome, story } = position;
  if (sides === undefined) return undefined;
  const runs = mapPair(comparison.sessions, runWithoutScenes);
  const kindWithoutHarm = outcome === undefined ? 'step' : 'outcome';
  return {
    kind: harm === undefined ? kindWithoutHarm : 'harm',
    cursor: cursorOf(comparison.sessions[side]),
    markedStep: sides[side].hasMarks ? sides[side].step : 0,
    node: harm?.subject.node ?? story?.scene?.node ?? difference?.node ?? 0,
    isAboutState: outcome !== undefined,
    namedIndexes: harm?.subject.index === undefined ? undefined : [harm.subject.index],
    chooseMarks: harm && ((marks) => harmMarks(runs, harm.frames, side, harm.subject, marks)),
  };
}

function showSideScene(session: Session, scene: SideScene): void {
  stageScene.set(session, ({ focus, previousFocus }) => ({
    ...scene,
    previousFocus: focus?.cursor === scene.focus?.cursor ? previousFocus : focus,
  }));
}

/** Keeps the scenes of both sessions up to date. Mount it once for each comparison, within the first run's session. */
export function SideScenes({ open }: { readonly open: OpenComparison }): null {
  const { language } = useText();
  const position = usePosition(open);
  const picture = useStoryLayout(open);
  const runNames = useTitles(open);
  const headline = useStoryHeadline(open, position.story);
  const { sessions } = open.comparison;
  const key = JSON.stringify([position.sides, position.story, position.difference, mapPair(sessions, cursorOf), headline, runNames]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the values that are new in every render.
  useLayoutEffect(() => {
    for (const side of SIDES) {
      const caption = position.story?.scene?.[language].captions?.[side];
      const sentences = [headline?.text, headline?.label, headline?.detail, caption].flatMap((sentence) => sentence || []);
      showSideScene(sessions[side], sideScene(open, side, position, picture && { picture, runName: runNames[side], sentences }));
    }
  }, [open, key, picture, position.harm, position.outcome]);
  useLayoutEffect(
    () => () => {
      for (const session of sessions) stageScene.set(session, { story: undefined, focus: undefined, previousFocus: undefined });
    },
    [sessions],
  );
  return null;
}
