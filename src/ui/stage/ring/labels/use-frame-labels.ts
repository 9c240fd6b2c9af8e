/** Collects the labels that can change with every event: requests, the nodes' badges, notes and words, timer figures and vote marks. */

import { useRef, useSyncExternalStore } from 'react';
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import type { VoteLine } from '#view/frame';
import { timeoutMillis, votesShown } from '#view/frame';
import type { Area, NodeWordsPlace, Point, Space, StageLayout } from '#view/stage';
import {
  along,
  annotationAreas,
  aroundNode,
  bandOf,
  codeWidth,
  detailOf,
  hasFixedPlaces,
  isOnLink,
  isTimerDecisive,
  laneOf,
  placeNodeWords,
  placeOf,
  placeRequests,
  placeRowTally,
  requestSize,
  rowWords,
  WORDS,
} from '#view/stage';
import { pointsAt } from '#view/step';
import { useSessionState, useSetup, useText } from '../../../session-context.tsx';
import { useStageScene, useStoryPicture } from '../../../state/stage-scene.ts';
import { useStep } from '../../../state/step.ts';
import type { PlacedRequest } from '../flight/client-layer.tsx';
import { useStepCause } from '../flight/step-cause.ts';
import { useContentOf } from '../flight/use-content.ts';
import type { NodeModel, Wording } from '../node/node-lines.ts';
import { insetLines, isTermUnknown, nodeLines, rowLines } from '../node/node-lines.ts';
import { type ClientLabel, type FixedLabels, fillPlaces, type PlaceContent } from './fill-places.ts';
import type { Annotated } from './use-annotations.ts';
import { type ClientRequest, useRequests } from './use-client.ts';
import { useIsSceneAboutVoters } from './use-scene-subject.ts';

export interface FrameLabels {
  /** Everything that messages must keep clear of. */
  readonly space: Space;
  /** The labels in fixed places, by node, and the clients. Both are empty in rows and in large clusters, which have the labels below. */
  readonly fixed: readonly (FixedLabels | undefined)[];
  readonly clients: readonly ClientLabel[];
  readonly requests: readonly PlacedRequest[];
  /** By node, relative to its centre. In rows, a tally stands apart from the words. */
  readonly words: readonly (NodeWordsPlace | undefined)[];
  readonly tallies: readonly (NodeWordsPlace | undefined)[];
  readonly figures: readonly (Point | undefined)[];
  /** The votes that are drawn, each with the place of its disk mark. */
  readonly votes: readonly { readonly line: VoteLine; readonly mark: Area | undefined }[];
}

/** In a narrower inset, the words of a tally would cover the links. */
const TIGHT_WIDTH = 200;
const DISK = { width: 14, height: 18 };

const NO_LABELS = { fixed: [], clients: [], requests: [], words: [], tallies: [], figures: [] } as const;

export function useFrameLabels(frame: Frame, layout: StageLayout, models: readonly NodeModel[], annotated: Annotated): FrameLabels {
  const { hidden, slide } = useStageScene();
  const wording: Wording = {
    text: useText(),
    setup: useSetup(),
    few: slide !== undefined || isTight(layout),
    withValues: hidden.includes('logs') && !hidden.includes('values'),
  };
  const requests = useRequests(layout).filter(({ node }) => node >= 1 && node <= layout.places.length);
  const cause = useCauseNote();
  const isAboutVotes = pointsAt(useStep().scene, 'votes');
  const timerWidthOf = useTimerWidths(frame, layout, wording);
  const content: PlaceContent = { models, wording, requests, cause, isAboutVotes, timerWidthOf };
  const space = annotated.space.fork();
  const labels = hasFixedPlaces(layout)
    ? labelsInPlaces(layout, space, annotationAreas(annotated.places), content)
    : searchedLabels(layout, space, content, !hidden.includes('terms'));
  return {
    ...labels,
    fixed: useSameItems(labels.fixed),
    words: useSameItems(labels.words),
    tallies: useSameItems(labels.tallies),
    figures: useSameItems(labels.figures),
    votes: useVoteLines(frame, layout, space),
    space,
  };
}

type NodeLabels = Omit<FrameLabels, 'space' | 'votes'>;

function labelsInPlaces(layout: StageLayout, space: Space, annotations: readonly Area[], content: PlaceContent): NodeLabels {
  const { nodes, clients, areas } = fillPlaces(layout, annotations, content);
  for (const area of areas) space.take(area);
  return { ...NO_LABELS, fixed: nodes, clients };
}

function searchedLabels(layout: StageLayout, space: Space, content: PlaceContent, hasTerms: boolean): NodeLabels {
  const { models, wording, timerWidthOf } = content;
  const requests = placedRequests(layout, space, content.requests);
  const words = layout.rows === undefined ? ringWords(layout, space, models, wording) : headWords(layout, space, models, wording, hasTerms);
  const figures = models.map((model) => placeFigure(layout, space, model.node.id, timerWidthOf(model)));
  return { ...NO_LABELS, ...words, requests, figures };
}

/** A message is named at its sender, and any other cause at its own node. */
function useCauseNote(): PlaceContent['cause'] {
  const text = useText();
  const contentOf = useContentOf();
  const { cause, trigger } = useStepCause();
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

/** Small bands have room only for the words that differ from node to node. */
function isTight({ bands, terse, rows }: StageLayout): boolean {
  return bands.length > 1 && terse && rows === undefined;
}

function placedRequests(layout: StageLayout, space: Space, requests: readonly ClientRequest[]): readonly PlacedRequest[] {
  const labels = requests.map(({ node, wordings }) => ({ node, sizes: wordings.map(requestSize) }));
  const places = placeRequests(layout, space, labels);
  return requests.flatMap((request, position) => (places[position] === undefined ? [] : { request, place: places[position] }));
}

type PlacedWords = Pick<FrameLabels, 'words' | 'tallies'>;

function ringWords(layout: StageLayout, space: Space, models: readonly NodeModel[], wording: Wording): PlacedWords {
  const lines = models.map((model) => {
    const detail = detailOf(layout, model.node.id);
    return layout.isInset || (detail === 'small' && layout.sectors.length > 0)
      ? insetLines(wording, model, layout.width < TIGHT_WIDTH)
      : nodeLines(wording, model, detail);
  });
  return { words: placeNodeWords(layout, space, lines), tallies: [] };
}

function headWords(layout: StageLayout, space: Space, models: readonly NodeModel[], wording: Wording, hasTerms: boolean): PlacedWords {
  const needsTerm = hasTerms && (layout.detail === 'head' || layout.detail === 'tiny');
  const placed = models.map((model) => {
    const { id, term } = model.node;
    const lines = rowLines(wording, model, layout.detail);
    const showsTerm = needsTerm && !isTermUnknown(model.node, model.role);
    const words = rowWords(layout, lines, showsTerm ? [wording.text.screen.term(term), `t${term}`] : undefined);
    return { words, tally: placeRowTally(layout, space, id, lines) };
  });
  return { words: placed.map(({ words }) => words), tallies: placed.map(({ tally }) => tally) };
}

function placeFigure(layout: StageLayout, space: Space, node: NodeId, width: number | undefined): Point | undefined {
  if (width === undefined) return undefined;
  const around = aroundNode(layout, node, { width, height: WORDS.line - 2 }, false, 2);
  // A trail would cross a figure that lies on a link.
  const area = space.place([...around].filter((place) => !isOnLink(layout, node, place)));
  const centre = placeOf(layout, node);
  return area && { x: area.x - centre.x, y: area.y - centre.y };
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
