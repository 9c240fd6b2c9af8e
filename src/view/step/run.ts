/** The parts of a run that the description of a step reads. */

import type {
  ClusterSetup,
  Command,
  Frame,
  FrameNumber,
  History,
  KeyEvents,
  Moment,
  Point,
  PointedPart,
  ProgressStops,
  StopEvents,
} from '#sim';
import { RunHistory } from '#sim';
import type { Narrator } from './narrator.ts';
import type { Topic } from './topic.ts';

export interface NarratedRun {
  frame(number: FrameNumber): Frame;
  keyEvents(): KeyEvents;
  /** The events at which the step buttons stop. The default is `keyEvents`. */
  stopEvents?(): StopEvents;
  /** Given if the step buttons stop where a follower's progress changes. */
  progressStops?(): ProgressStops | undefined;
  moments(): readonly Moment[];
  setup(): ClusterSetup;
  /** Ascending by frame. */
  readonly scenes?: readonly Scene[];
  /** Without it, the user's commands get no scenes. */
  readonly ownCommands?: OwnCommands | undefined;
  /** The step of a lesson's scene at which the user has changed its run. It counts as the last scene. */
  readonly changedSlideAt?: FrameNumber | undefined;
  /** Without it, each step describes only its own event, as a list of events requires. */
  readonly narrator?: Narrator<NarratedRun> | undefined;
  /** No step states an outcome, which would answer a challenge or an open question. */
  readonly hidesOutcomes?: boolean;
  /** The default is the built-in topics. */
  readonly topics?: readonly Topic[];
}

export interface OwnCommands {
  /** The commands up to this step belong to the scenario's author. */
  readonly after: FrameNumber;
  /** Returns all commands of the run. The array keeps its identity until they change. */
  readonly acts: () => readonly { readonly after: FrameNumber; readonly command: Command }[];
  /** Returns the last step that exists. */
  readonly head: () => FrameNumber;
}

export interface Scene {
  readonly frame: FrameNumber;
  /** Empty if the event's own sentence is the headline. */
  readonly name: string;
  readonly note?: string | undefined;
  /** The frame of the previous scene, if the run does not list it. */
  readonly since?: FrameNumber | undefined;
  /** The scene's subject. Absent: that of its key event. */
  readonly points?: readonly Point[] | undefined;
  /** A caption has made the step a scene. Its picture stays the one that the author was describing. */
  readonly isAdded?: true;
}

export function pointsAt(scene: Pick<Scene, 'points'> | undefined, part: PointedPart): boolean {
  return scene?.points?.includes(part) === true;
}

/** A run's key events are replaced whenever its frames are, so they identify the frames that a history has read. */
const HISTORIES = new WeakMap<KeyEvents, RunHistory>();

export function historyAt(run: NarratedRun, number: FrameNumber): History {
  const history = HISTORIES.get(run.keyEvents()) ?? new RunHistory(run.setup().brokenRules);
  HISTORIES.set(run.keyEvents(), history);
  return history.at(number, (each) => run.frame(each));
}

/** Whether a scene is about certain entries, and neither about any of these indexes nor about replication itself. */
export function pointsAtOtherEntries(scene: Scene | undefined, indexes: readonly number[]): boolean {
  const pointed = scene?.points?.flatMap((point) => (typeof point === 'object' && 'entry' in point ? point.entry : [])) ?? [];
  return pointed.length > 0 && !pointsAt(scene, 'progress') && !pointed.some((index) => indexes.includes(index));
}
