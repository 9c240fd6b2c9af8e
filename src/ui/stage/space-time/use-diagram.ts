/** The diagram of the surrounding session up to its current step, and its layout in a box. */

import { useContext, useMemo, useRef } from 'react';
import type { Session } from '#session';
import { showsPlayback } from '#session';
import type { FrameNumber } from '#sim';
import { toldOutcomeAt } from '#view/narrator/range';
import {
  type Diagram,
  type DiagramOptions,
  diagramOf,
  type Fit,
  fitOf,
  type GridOptions,
  gridOf,
  gridShape,
  type Layout,
  layOut,
} from '#view/space-time';
import type { NarratedRun } from '#view/step';
import type { Size } from '../../controls/use-box.ts';
import { useView } from '../../current-view.ts';
import { useFrame, useSession, useSessionState, useText } from '../../session-context.tsx';
import { SideContext } from '../../state/comparison/comparison.ts';
import { useMoreDetail } from '../../state/layout.ts';
import { scenesOf, useScenes } from '../../state/scenes/scene.ts';
import { stageScene, useFocus, useStageScene } from '../../state/stage-scene.ts';
import { useHeartbeats } from '../../state/steps/heartbeats.ts';
import { narratedRun, useStep } from '../../state/steps/step.ts';
import { diagramOptions } from './options.ts';
import { diagramsOf, usePairedState } from './paired.ts';

/** Scenes after the user's change describe a run that has not happened. */
export function diagramRun(session: Session): NarratedRun {
  const run = narratedRun(session);
  const { lastDescribedFrame } = scenesOf(session);
  const { subject } = stageScene.get(session);
  return { ...run, scenes: subject === undefined ? (run.scenes ?? []).filter(({ frame }) => frame <= lastDescribedFrame) : [] };
}

/** Returns what the user's settings and the scene allow the diagram to show. */
export function useDiagramOptions(): DiagramOptions & { readonly axis: 'order' | 'time' } {
  const { opened } = diagramOptions.useValue();
  const isTrueTime = useSessionState((state) => state.isTrueTime);
  const { hidden, isAsking } = useStageScene();
  const [hasHeartbeats] = useHeartbeats();
  const view = useView();
  const lastCommands = view.name === 'space-time' ? view.target : undefined;
  const isDetailed = useMoreDetail() || lastCommands !== undefined;
  const wanted = useSessionState(({ selection }) => (selection?.type === 'node' ? selection.node : undefined));
  return useMemo(() => {
    const plain = isTrueTime || hasHeartbeats ? 'messages' : 'story';
    return { detail: isDetailed ? 'all' : plain, axis: isTrueTime ? 'time' : 'order', opened, hidden, isAsking, wanted, lastCommands };
  }, [isTrueTime, hasHeartbeats, isDetailed, opened, hidden, isAsking, wanted, lastCommands]);
}

interface ShownDiagram {
  readonly diagram: Diagram;
  readonly axis: 'order' | 'time';
  /** The current step is a scene or an outcome, at which a story is complete. */
  readonly isComplete: boolean;
  /** The diagram will not grow: no scene follows and the user is not playing by hand, or it shows only the latest commands. */
  readonly isFinal: boolean;
}

export function useDiagram(): ShownDiagram {
  const session = useSession();
  const text = useText();
  const frame = useFrame();
  const scenes = useScenes();
  const options = useDiagramOptions();
  const step = useStep();
  const isPlaying = useSessionState(showsPlayback);
  const run = narratedRun(session);
  const compared = useContext(SideContext);
  const pairedState = usePairedState(compared?.open);
  const focus = useFocus();
  const isAtOwnResult = (): boolean => step.scene !== undefined || toldOutcomeAt(run, frame.number) !== undefined;
  const isComplete = !isPlaying && (focus === undefined ? isAtOwnResult() : focus.kind !== 'step');
  // biome-ignore lint/correctness/useExhaustiveDependencies: `diagramRun` reads the scenes, and `diagramsOf` both runs.
  const diagram = useMemo(() => {
    const own = { ...options, showsLastRound: !isComplete };
    // While the second run is made again, the alignment does not fit the first.
    const isPaired = compared?.open.comparison.isCurrent() === true;
    return isPaired ? diagramsOf(compared.open, text, own)[compared.side] : diagramOf(diagramRun(session), 0, frame.number, text, own);
  }, [session, frame, text, run, options, isComplete, compared?.open, pairedState]);
  if (compared !== undefined) return { diagram, axis: options.axis, isComplete, isFinal: isComplete };
  const hasNextScene = scenes.scenes.some((scene) => scene.frame > frame.number && scene.frame <= scenes.lastDescribedFrame);
  const willGrow = options.lastCommands === undefined && (hasNextScene || frame.manual !== undefined);
  return { diagram, axis: options.axis, isComplete, isFinal: isComplete && !willGrow };
}

interface Placement {
  readonly layout: Layout;
  readonly zoom: number;
}

/** `names`: the pixels along the lanes that their names take. */
export function useLayout({ diagram, axis, isComplete, isFinal }: ShownDiagram, size: Size, isDown: boolean, names: number): Placement {
  const text = useText();
  const shape = useGridShape(diagram, axis, isDown);
  const room = { along: isDown ? size.height : size.width, across: isDown ? size.width : size.height, names };
  const { detail, opened, lastCommands } = useDiagramOptions();
  // A diagram of the latest commands begins again with each command.
  const start = lastCommands && diagram.from.step;
  const runId = useSessionState((state) => state.runId);
  const region = useSessionState((state) => state.region);
  const { scenes } = useScenes();
  const key = JSON.stringify([runId, region, room, shape, axis, detail, opened?.length, text.language, scenes.length, start]);
  // Paired diagrams refit together: at every step of a paused comparison.
  const fitKey = `${key} ${usePairedState(useContext(SideContext)?.open)}`;
  const { zoom, spacing } = useKeptFit(fitKey, diagram.to.step, isComplete, () => fitOf(diagram, text, shape, axis, room, isFinal));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the shape and the room.
  return useMemo(
    () => ({ layout: layOut(diagram, gridOf({ ...shape, room: room.across / zoom }), text, spacing), zoom }),
    [diagram, text, key, zoom, spacing],
  );
}

/** The rows for scenes and for the client are there from the start if the scenario will need them, so that the lanes stay in place. */
function useGridShape(diagram: Diagram, axis: ShownDiagram['axis'], isDown: boolean): Omit<GridOptions, 'room'> {
  const session = useSession();
  const shape = gridShape(diagram, axis, isDown);
  const hasRequests = useSessionState(() =>
    session.scenario().acts.some(({ command }) => command.type === 'request' || command.type === 'run'),
  );
  const hasScenes = diagramRun(session).scenes?.some(({ name }) => name !== '') === true;
  if (diagram.pairing !== undefined) return shape;
  const hasClient = shape.hasClient || hasRequests || session.frame(diagram.to.step).steady !== undefined;
  return { ...shape, hasClient, heading: shape.heading === 'none' && hasScenes ? 'scenes' : shape.heading };
}

/** A jump forwards by more steps than this refits the diagram, unless stepping, playback or a command has made it. */
const JUMP = 20;

/** Columns keep their width from step to step. The diagram refits when `key` changes, where a story is complete, and after a jump. */
function useKeptFit(key: string, step: FrameNumber, isComplete: boolean, compute: () => Fit): Fit {
  const session = useSession();
  const kept = useRef<{
    readonly key: string;
    readonly step: FrameNumber;
    readonly isComplete: boolean;
    readonly wasPlaying: boolean;
    readonly acts: number;
    readonly fit: Fit;
  }>(undefined);
  const { playing, steppedFrom, acts } = session.store.getState();
  const last = kept.current;
  const isJump =
    last !== undefined && step > last.step + JUMP && steppedFrom === null && !playing && !last.wasPlaying && acts === last.acts;
  const hasCompleted = isComplete && (last?.step !== step || !last.isComplete);
  const fit = last === undefined || last.key !== key || isJump || hasCompleted ? compute() : last.fit;
  kept.current = { key, step, isComplete, wasPlaying: playing, acts, fit };
  return fit;
}
