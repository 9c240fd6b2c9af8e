/** Collects the labels that can change with every event: the nodes' badges, notes and clients, and the marks of votes. */

import { useRef, useSyncExternalStore } from 'react';
import type { Frame } from '#sim';
import type { VoteLine } from '#view/frame';
import { timeoutMillis, votesShown } from '#view/frame';
import type { Area, PlacedPipelines, Space, StageLayout } from '#view/stage';
import { along, bandOf, codeWidth, crossesWall, detailOf, isTimerDecisive, isWaiting, laneOf, placePipelines } from '#view/stage';
import { pointsAt } from '#view/step';
import { useSessionState, useSetup, useText } from '../../../session-context.tsx';
import { useFocus, useStageScene, useStoryPicture } from '../../../state/stage-scene.ts';
import { useStep } from '../../../state/steps/step.ts';
import { useStepCause } from '../flight/step-cause.ts';
import { useContentOf } from '../flight/use-content.ts';
import type { NodeModel, Wording } from '../node/node-model.ts';
import { type FilledPlaces, fillPlaces, type PlaceContent } from './fill-places.ts';
import type { Annotated } from './use-annotations.ts';
import { useRequests } from './use-client.ts';
import { useIsSceneAboutVoters } from './use-scene-subject.ts';

export interface FrameLabels extends FilledPlaces {
  /** Everything that messages must keep clear of. */
  readonly space: Space;
  /** The place of the ring's key, unless a label needs it. */
  readonly key: Area | undefined;
  readonly pipelines: PlacedPipelines;
  /** The votes that are drawn, each with the place of its disk mark. */
  readonly votes: readonly { readonly line: VoteLine; readonly mark: Area | undefined }[];
}

const DISK = { width: 14, height: 18 };

export function useFrameLabels(frame: Frame, layout: StageLayout, models: readonly NodeModel[], annotated: Annotated): FrameLabels {
  const { hidden, slide } = useStageScene();
  const wording: Wording = {
    text: useText(),
    setup: useSetup(),
    few: slide !== undefined || isTight(layout),
    withValues: hidden.includes('logs') && !hidden.includes('values'),
  };
  const requests = useRequests().filter(({ node }) => node >= 1 && node <= layout.places.length);
  const showsMessage = useFocus()?.showsMessage;
  const cause = useCauseNote(layout);
  const isAboutVotes = pointsAt(useStep().scene, 'votes');
  const timerWidthOf = useTimerWidths(frame, layout, wording);
  const content: PlaceContent = { models, wording, requests, cause, isAboutVotes, timerWidthOf, hasTerms: !hidden.includes('terms') };
  const space = annotated.space.fork();
  const hasWaiting = layout.rows !== undefined && frame.flights.some((flight) => isWaiting(flight) && (showsMessage?.(flight) ?? true));
  const { nodes, clients } = fillPlaces(layout, { space, arrow: annotated.arrow?.line, hasWaiting }, content);
  const key = annotated.places.key && space.place(annotated.places.key);
  const pipelines = placePipelines(layout, frame, wording.setup, space);
  return { nodes: useSameItems(nodes), clients, key, pipelines, votes: useVoteLines(frame, layout, space), space };
}

/** A message is named at its sender, and any other cause at its own node. So is a message whose arrow would cross a wall. */
function useCauseNote(layout: StageLayout): PlaceContent['cause'] {
  const text = useText();
  const contentOf = useContentOf();
  const { cause, trigger } = useStepCause();
  if (cause !== undefined && crossesWall(layout, cause.message)) {
    const { names } = contentOf(cause);
    return { type: 'words', tone: 'trigger', node: cause.message.to, wordings: [...names.map(text.ring.beforePartition), ...names] };
  }
  if (cause !== undefined) return { type: 'words', tone: 'message', node: cause.message.from, wordings: contentOf(cause).names };
  return trigger && { type: 'words', tone: 'trigger', node: trigger.node, wordings: trigger.wordings(text) };
}

/** With reduced motion, the time that is left on a timer is written out if the node is selected, or if its timer decides what happens next. */
function useTimerWidths(frame: Frame, layout: StageLayout, { text, setup }: Wording): PlaceContent['timerWidthOf'] {
  const selection = useSessionState((state) => state.selection);
  const hasFigures = useReducedMotion() && layout.rows === undefined && !layout.isInset && frame.manual === undefined;
  const { subject } = useStep();
  const story = useStoryPicture();
  const hasOtherSubject = useIsSceneAboutVoters() || subject.entries.length > 0 || story?.topics.includes('timers') === false;
  return ({ node, role }) => {
    const detail = detailOf(layout, node.id);
    const hasTimer = node.health === 'up' && node.promotable && role !== 'leader' && setup.logs === undefined;
    if (!hasFigures || !hasTimer || (detail !== 'full' && detail !== 'medium')) return undefined;
    const isWanted = (selection?.type === 'node' && selection.node === node.id) || (!hasOtherSubject && isTimerDecisive(frame, node));
    return isWanted ? codeWidth(text.stage.node.left(timeoutMillis(node, setup)), 12) : undefined;
  };
}

function useVoteLines(frame: Frame, layout: StageLayout, space: Space): FrameLabels['votes'] {
  const selection = useSessionState((state) => state.selection);
  const sharesRing = ({ from, to }: VoteLine): boolean =>
    layout.rows === undefined && (layout.bands.length < 2 || bandOf(layout, from).nodes.includes(to));
  return votesShown(frame, selection)
    .filter(sharesRing)
    .map((line) => {
      const { from, to } = laneOf(layout, line.from, line.to);
      // The mark is left out of the space, because the vote's own arrow passes through it.
      return { line, mark: layout.isInset ? undefined : space.fork().place(along(from, to, 0.1, DISK)) };
    });
}

/** Rows and small bands have room only for the words that differ from node to node. */
function isTight({ bands, terse, rows }: StageLayout): boolean {
  return rows !== undefined || (bands.length > 1 && terse);
}

/** Reuses each item of the previous render that is equal, so that unchanged nodes do not render again. */
function useSameItems<Item extends object>(items: readonly (Item | undefined)[]): readonly (Item | undefined)[] {
  const previous = useRef(items);
  previous.current = items.map((item, i) => {
    const old = previous.current[i];
    return item && old && JSON.stringify(item) === JSON.stringify(old) ? old : item;
  });
  return previous.current;
}

const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');

function subscribe(listener: () => void): () => void {
  REDUCED_MOTION.addEventListener('change', listener);
  return () => REDUCED_MOTION.removeEventListener('change', listener);
}

function useReducedMotion(): boolean {
  return useSyncExternalStore(subscribe, () => REDUCED_MOTION.matches);
}
