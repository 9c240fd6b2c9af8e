/** Entering and leaving the "Inside a node" view, and stepping through the substeps that it shows. */

import type { NodeId } from '#raft';
import { isNodeView, type LessonStep, type StageView } from '#scenario';
import type { Session } from '#session';
import { leaderOf } from '#sim';
import { chooseView, currentView, useView } from '../../current-view.ts';
import { useSessionState } from '../../session-context.tsx';
import { runState, sessionState } from '../run-state.ts';
import { useStageScene } from '../stage-scene.ts';
import { describeStep } from './step.ts';

/** A substep that a lesson explains. */
type InsideStep = NonNullable<LessonStep['inside']>;

/** Moves one substep. Returns false if there is none in that direction. */
type Walk = (by: 1 | -1) => boolean;
const walker = sessionState<{ readonly walk: Walk | undefined }>({ walk: undefined });

/** The view to return to. */
const outside = runState<{ readonly view: StageView }>({ view: { name: 'cluster' } });

const nodeOfView = ({ name, target = 1 }: StageView): NodeId => (name === 'inside' ? target : 0);

/** Returns the node that the stage looks into, or 0. */
export function useInside(): NodeId {
  return nodeOfView(useView());
}

export function nodeInside(session: Session): NodeId {
  return nodeOfView(currentView(session));
}

/** Returns the substep that a lesson shows, unless the user has chosen another view or node. */
export function useLed(): InsideStep | undefined {
  const step = useStageScene(({ inside }) => inside);
  return useSessionState(({ view }) => view === null) ? step : undefined;
}

/** Returns true if the reader cannot go through the substeps. */
export function useIsWatched(): boolean {
  return useStageScene(({ isWatched }) => isWatched);
}

/** Returns true if Inside shows its own counter. It then replaces the numbers of the scene and of the run's step. */
export function useCountsSubsteps(): boolean {
  const isInside = useInside() > 0;
  const isLed = useLed() !== undefined;
  const isOnSlide = useStageScene(({ slide }) => slide !== undefined);
  return isInside && !isLed && !isOnSlide;
}

export function lookInside(session: Session, node: NodeId): void {
  if (nodeInside(session) === 0) outside.set(session, { view: currentView(session) });
  chooseView(session, { name: 'inside', target: node });
}

export function leaveInside(session: Session): void {
  chooseView(session, outside.get(session).view);
  // The view that was left may belong to a cluster of another kind.
  if (nodeInside(session) > 0) chooseView(session, { name: 'cluster' });
  outside.set(session, { view: { name: 'cluster' } });
}

/** Returns the node that Inside or Disk already shows, or else the selected node. */
function chosenNode(session: Session): NodeId | undefined {
  const { selection } = session.store.getState();
  const { name, target } = currentView(session);
  if (isNodeView(name) && target !== undefined) return target;
  return selection?.type === 'node' ? selection.node : undefined;
}

/** Returns the node that an address without one means: the chosen node, the leader, the node of the current event, or the first. */
export function defaultNode(session: Session): NodeId {
  const frame = session.frame(session.store.getState().cursor);
  const nodeOfEvent = frame.event.type === 'origin' ? 0 : frame.event.node;
  return chosenNode(session) ?? leaderOf(frame)?.id ?? (nodeOfEvent || 1);
}

/** Returns the node at which the user opens Inside or Disk. In a paused run without a chosen node, it is the one that the step is about. */
export function nodeToLookInto(session: Session): NodeId {
  const { cursor, playing } = session.store.getState();
  const nodeOfStep = playing ? undefined : describeStep(session, cursor).subject.nodes[0];
  return chosenNode(session) ?? nodeOfStep ?? defaultNode(session);
}

/** Registers the handler of the arrow keys. Returns a function that removes it. */
export function walkWith(session: Session, walk: Walk): () => void {
  walker.set(session, { walk });
  return () => {
    if (walker.get(session).walk === walk) walker.set(session, { walk: undefined });
  };
}

/** Returns false if no node is open, or it has no step in that direction. */
export function walkInside(session: Session, by: 1 | -1): boolean {
  return walker.get(session).walk?.(by) === true;
}
