/** Collects what the sizes of the log grid depend on. */

import { useContext } from 'react';
import { isFigureView } from '#scenario';
import { type ClusterSetup, lastIdOf, type NodeView } from '#sim';
import { lettersOf, letterWidth } from '#view/drawing';
import {
  columnOf,
  conflictingIndexes,
  type LogAxis,
  type LogContent,
  type LogGeometry,
  type LogPlace,
  logGeometry,
  noOpIndexes,
  recentCommandLetters,
  type TagColumn,
} from '#view/log';
import type { RowPlan } from '#view/stage';
import { type MarkOf, marksOf, pointsAt, type Scene, type Step } from '#view/step';
import { useView } from '../../current-view.ts';
import { useText } from '../../session-context.tsx';
import { SideContext } from '../../state/comparison.ts';
import { useScenes } from '../../state/scene.ts';
import { hasChosenMarks, showsOnlyEntries, useFocus, useStageScene, useStoryPicture } from '../../state/stage-scene.ts';
import { FOLD_FROM, SHARED_ROWS } from './columns.ts';

export interface BoxSize {
  readonly width: number;
  readonly height: number;
}

/** The widths of the tags' texts at 12 pixels. */
const TAG_WIDTH = { values: 50, narrowValues: 36, members: 58, largeMembers: 78, state: 66, narrowState: 46, match: 48, progress: 112 };
/** Narrower logs have no room for match and next. */
const PROGRESS_FROM = { laboratory: 460, other: 540 };
const VALUE = { letters: 12, letterWidth: letterWidth('label', 12) };
const LARGE_MEMBERS_FROM = 380;
const RESERVES_VALUES_FROM = 560;
/** In a narrower grid, a comparison folds its entries instead of scrolling. */
const NARROW = 240;
/** A narrower grid has room for only one whole entry beside the values. */
const CRAMPED = 148;

export interface GridRoom {
  readonly place: LogPlace;
  readonly size: BoxSize;
  /** Given if the stage has arranged the rows. */
  readonly plan?: RowPlan | undefined;
  /** The stage draws each node as the head of its row. */
  readonly hasHeads?: boolean;
}

type GivingWay = Pick<LogContent, 'firstWrite' | 'lesserProgress' | 'hasBlankMembers'>;

/** `steps`: those of `useComparedSteps`, which decide the columns. `named`: the columns that they are about. */
export function useGeometry(step: Step, steps: readonly Step[], axis: LogAxis, room: GridRoom, named: readonly number[]): LogGeometry {
  const { place, size: box, plan, hasHeads = false } = room;
  const { frame, setup, isDetailed } = step;
  const marks = steps.flatMap((each) => each.marks);
  const longestWrite = Math.max(...steps.map(({ history }) => history.longestWrite));
  const text = useText();
  const { slide, hidden, isLesson } = useStageScene();
  const story = useStoryPicture();
  const isCompared = useContext(SideContext) !== undefined;
  const showsViolation = hasChosenMarks(useFocus()) && steps.some((each) => each.frame.violations.length > 0);
  const blocks = marksOf(marks, 'snapshot').map(({ compacted }) => columnOf(axis, compacted) + 1);
  const commandLetters = Math.max(...steps.map((each) => recentCommandLetters(text, each.frame, each.history)));
  const tags = marksOf(marks, 'tag');
  // A narrow grid makes room for values together with the index of the first write.
  const expectsValues = box.width >= RESERVES_VALUES_FROM && !isCompared && !setup.etcd && setup.logs === undefined;
  const view = useView().name;
  // The etcd view shows the store itself, and its inset is too narrow for the keys, or for the entries of the cluster's start.
  const isBesideStore = view === 'etcd' && place === 'side';
  // A slide's inset needs all its width for the entries.
  const isSlideInset = slide !== undefined && place === 'side' && !isFigureView(view);
  // A comparison on a slide has no room for a column that is still empty.
  const awaitsValues = longestWrite > 0 && !(isCompared && slide !== undefined);
  const hasWrites = awaitsValues || tags.some(({ column }) => column === 'values');
  const hasValues = !isBesideStore && !isSlideInset && !hidden.includes('values') && (story?.hasValues ?? (expectsValues || hasWrites));
  const valuesWidth = widthOfValues(steps, setup.etcd ? commandLetters : longestWrite, box.width < NARROW || story !== undefined);
  // Scenes belong to the first run alone.
  const scenes = useScenes().scenes.filter(() => !isCompared);
  const isAboutMembers = scenes.some((scene) => pointsAt(scene, 'members')) || steps.some(showsMembers);
  const hasMembers = isAboutMembers && story === undefined && view !== 'regions';
  const wantsNumbers = !showsViolation && (story === undefined ? slide?.showsProgress : story.topics.includes('numbers'));
  const isLaboratory = !isLesson && !isCompared && place === 'main';
  const hasStates = steps.every((each) => each.setup.algorithm === undefined);
  const isWide = box.width >= PROGRESS_FROM[isLaboratory || isDetailed ? 'laboratory' : 'other'];
  const hasNumbers = isWide && (isDetailed || setup.logs === undefined);
  const narrowProgress = hasStates ? stateWidth(step, box) : TAG_WIDTH.match;
  const hasProgress =
    (slide === undefined || (slide.isImprovised === true && isDetailed)) &&
    (story === undefined || wantsNumbers) &&
    !showsViolation &&
    // The diagram shows every message, so its small stage needs the room for the entries.
    !(view === 'space-time' && place === 'side') &&
    !hidden.includes('progress') &&
    (hasStates || isLaboratory || (isDetailed && place === 'main'));
  return logGeometry(place, box, {
    rowSizes: plan?.sizes,
    hasHeads,
    columns: axis.columns,
    rows: frame.nodes.length >= FOLD_FROM ? SHARED_ROWS : frame.nodes.length,
    snapshotColumns: blocks.length > 0 ? Math.min(...blocks) : undefined,
    tags: {
      ...(hasValues && { values: valuesWidth }),
      ...(hasMembers && { members: box.width >= LARGE_MEMBERS_FROM ? TAG_WIDTH.largeMembers : TAG_WIDTH.members }),
      ...(hasProgress && { state: hasNumbers ? TAG_WIDTH.progress : narrowProgress }),
    },
    spareTags: spareTags(step, tags, scenes, isLaboratory && box.width < CRAMPED),
    numbers: slide === undefined && isDetailed && place === 'main' ? 'reserved' : wantsNumbers ? 'spare' : undefined,
    highestTerm: Math.max(...steps.flatMap((each) => each.frame.nodes.map(({ log }) => lastIdOf(log).term))),
    lastIndex: axis.last,
    commandLetters,
    labelLetters: labelLetters(step),
    namesLeaders: hidden.includes('ring') && !hidden.includes('roles') && !hasHeads && place === 'main',
    prefersWhole: (slide !== undefined && !isBesideStore) || hasHeads || (isCompared && box.width < NARROW),
    showsEveryEntry: view === 'logs' && slide === undefined,
    prefersProgress: !isCompared && isAboutProgress(step),
    isSlide: slide !== undefined,
    hasLargeTerms: showsOnlyEntries(hidden),
    isGiven: setup.given !== undefined,
    named,
    finalColumns: story?.columns,
    ...foldingOrder(steps, axis),
    ...(isLaboratory && slide === undefined && story === undefined && givingWay(step, axis, scenes, narrowProgress)),
  });
}

function widthOfValues(steps: readonly Step[], letters: number, isShortOfRoom: boolean): number {
  // From three keys on, the tag needs room for a line such as "+2 more".
  const isNarrow = isShortOfRoom && steps.every((each) => each.frame.nodes.every(({ pairs }) => pairs.size <= 2));
  return Math.max(isNarrow ? TAG_WIDTH.narrowValues : TAG_WIDTH.values, Math.min(VALUE.letters, letters) * VALUE.letterWidth);
}

/** Returns the columns of tags that give way to a log that scrolls. The values stay for an author's scenes, and once a client has read. */
function spareTags({ frame }: Step, tags: readonly MarkOf<'tag'>[], scenes: readonly Scene[], isCramped: boolean): readonly TagColumn[] {
  const needsValues = scenes.some((scene) => scene.frame >= frame.number) || frame.calls.some(({ op }) => op.type === 'get');
  const spare: TagColumn[] = tags.some(({ column }) => column === 'members') ? [] : ['members'];
  return isCramped && !needsValues ? [...spare, 'values'] : spare;
}

/** A shared row of a hundred nodes has a longer count. */
function labelLetters({ frame, setup }: Step): number {
  const labels = (setup.given ?? []).map(({ label }) => (label === undefined ? 0 : lettersOf(label) + 2));
  return Math.max(Number(frame.nodes.length >= 100), ...labels);
}

/** A comparison has half the room, so its no-ops are folded first. */
function foldingOrder(steps: readonly Step[], axis: LogAxis): Record<'conflicts' | 'noOps', readonly number[]> {
  const frames = steps.map(({ frame }) => frame);
  const conflicts = [...new Set(frames.flatMap(conflictingIndexes))].sort((a, b) => a - b);
  const noOps = steps.length > 1 ? noOpIndexes(frames, axis.last) : [];
  return { conflicts: conflicts.map((index) => columnOf(axis, index)), noOps: noOps.map((index) => columnOf(axis, index)) };
}

function isAboutProgress({ scene }: Step): boolean {
  return pointsAt(scene, 'progress') && !pointsAt(scene, 'values');
}

/** Says which columns of tags give way to the writes of the laboratory. With regions, the log changes with the step, so none does. */
function givingWay(step: Step, axis: LogAxis, scenes: readonly Scene[], narrowProgress: number): GivingWay {
  const { history, setup, marks, isDetailed } = step;
  if (history.firstWrite === 0 || setup.regions.length > 0) return {};
  const keepsProgress = isDetailed || scenes.some((scene) => pointsAt(scene, 'progress'));
  const hasMemberTags = marksOf(marks, 'tag').some(({ column }) => column === 'members');
  return {
    firstWrite: Math.max(0, columnOf(axis, history.firstWrite)),
    lesserProgress: keepsProgress ? [] : [narrowProgress, undefined],
    hasBlankMembers: !hasMemberTags && !scenes.some((scene) => pointsAt(scene, 'members')),
  };
}

/** Only the reason for a pause needs more width than the name of a state. */
function stateWidth({ marks }: Step, box: BoxSize): number {
  const isPaused = marksOf(marks, 'tag').some((tag) => tag.isPaused);
  return box.width < NARROW && !isPaused ? TAG_WIDTH.narrowState : TAG_WIDTH.state;
}

function showsMembers({ marks, frame, setup }: Step): boolean {
  return marksOf(marks, 'tag').some(({ column }) => column === 'members') || frame.nodes.some((node) => hasNewMembers(node, setup));
}

/** The column of voters stays after a membership change, because removing it would move the entries. */
function hasNewMembers({ conf: { voters, learners } }: NodeView, setup: ClusterSetup): boolean {
  if (voters.length === 0 || setup.logs !== undefined || setup.regions.length > 0) return false;
  return voters.length !== setup.voters || voters.at(-1) !== setup.voters || learners.length !== setup.learners;
}
