/** Places the labels that can change with every event: requests, the nodes' words, timer figures and vote marks. */

import { useContext, useRef, useSyncExternalStore } from 'react';
import type { Frame } from '#sim';
import type { VoteLine } from '#view/frame';
import { timeoutMillis, votesShown } from '#view/frame';
import type { Area, NodeWordsPlace, Point, Space, StageLayout } from '#view/stage';
import {
  along,
  aroundNode,
  bandOf,
  codeWidth,
  detailOf,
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
import { useSessionState, useSetup, useText } from '../../../session-context.tsx';
import { SideContext } from '../../../state/comparison.ts';
import { useStageScene } from '../../../state/stage-scene.ts';
import { useStep } from '../../../state/step.ts';
import type { PlacedRequest } from '../flight/client-layer.tsx';
import type { NodeModel, Wording } from '../node/node-lines.ts';
import { insetLines, nodeLines, rowLines } from '../node/node-lines.ts';
import { useRequests } from './use-client.ts';
import { useIsSceneAboutVoters } from './use-scene-subject.ts';

export interface FrameLabels {
  /** Everything that messages must keep clear of. */
  readonly space: Space;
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

/** `base` holds the nodes and the annotations. `waiting`: the places of the waiting messages, which every label avoids. */
export function useFrameLabels(
  frame: Frame,
  layout: StageLayout,
  models: readonly NodeModel[],
  base: Space,
  waiting: readonly Area[],
): FrameLabels {
  const { hidden, slide } = useStageScene();
  const wording: Wording = {
    text: useText(),
    setup: useSetup(),
    few: slide !== undefined || isTight(layout),
    withValues: hidden.includes('logs'),
  };
  const selection = useSessionState((state) => state.selection);
  const isRing = layout.rows === undefined;
  const hasFigures = useReducedMotion() && isRing && !layout.isInset && frame.manual === undefined;
  const space = base.fork();
  for (const area of waiting) space.take(area);
  const requests = usePlacedRequests(layout, space);
  const placed = isRing ? ringWords(layout, space, models, wording) : headWords(layout, space, models, wording, !hidden.includes('terms'));
  const [words, tallies] = [useSameItems(placed.words), useSameItems(placed.tallies)];
  const { subject } = useStep();
  const story = useContext(SideContext)?.picture;
  const hasOtherSubject = useIsSceneAboutVoters() || subject.entries.length > 0 || story?.topics.includes('timers') === false;
  const needsFigure = ({ node }: NodeModel): boolean =>
    (selection?.type === 'node' && selection.node === node.id) || (!hasOtherSubject && isTimerDecisive(frame, node));
  const figures = useSameItems(
    models.map((model) => (hasFigures && needsFigure(model) ? placeFigure(layout, space, model, wording) : undefined)),
  );
  const sharesRing = ({ from, to }: VoteLine): boolean => isRing && (layout.bands.length < 2 || bandOf(layout, from).nodes.includes(to));
  const votes = votesShown(frame, selection)
    .filter(sharesRing)
    .map((line) => {
      const { from, to } = laneOf(layout, line.from, line.to);
      // The mark is left out of the space, because the vote's own arrow passes through it.
      return { line, mark: layout.isInset ? undefined : space.fork().place(along(from, to, 0.1, DISK)) };
    });
  return { space: space.without(waiting), requests, words, tallies, figures, votes };
}

/** Small bands have room only for the words that differ from node to node. */
function isTight({ bands, terse, rows }: StageLayout): boolean {
  return bands.length > 1 && terse && rows === undefined;
}

function usePlacedRequests(layout: StageLayout, space: Space): readonly PlacedRequest[] {
  const requests = useRequests(layout).filter(({ node }) => node >= 1 && node <= layout.places.length);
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
    const words = rowWords(layout, lines, needsTerm ? [wording.text.screen.term(term), `t${term}`] : undefined);
    return { words, tally: placeRowTally(layout, space, id, lines) };
  });
  return { words: placed.map(({ words }) => words), tallies: placed.map(({ tally }) => tally) };
}

function placeFigure(layout: StageLayout, space: Space, { node, role }: NodeModel, { text, setup }: Wording): Point | undefined {
  const detail = detailOf(layout, node.id);
  const hasTimer = node.health === 'up' && node.promotable && role !== 'leader' && setup.logs === undefined;
  if (!hasTimer || (detail !== 'full' && detail !== 'medium')) return undefined;
  const size = { width: codeWidth(text.stage.node.left(timeoutMillis(node, setup)), 12), height: WORDS.line - 2 };
  // A trail would cross a figure that lies on a link.
  const area = space.place([...aroundNode(layout, node.id, size, false, 2)].filter((place) => !isOnLink(layout, node.id, place)));
  const centre = placeOf(layout, node.id);
  return area && { x: area.x - centre.x, y: area.y - centre.y };
}

/** Reuses each item of the previous render that is equal, so that unchanged nodes do not render again. */
function useSameItems<Item extends object>(items: readonly (Item | undefined)[]): readonly (Item | undefined)[] {
  const previous = useRef(items);
  previous.current = items.map((item, i) => {
    const old = previous.current[i];
    return item && old && (Object.keys(item) as (keyof Item)[]).every((key) => item[key] === old[key]) ? old : item;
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
