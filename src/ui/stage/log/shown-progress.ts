/** Decides where the logs show the leader's progress, beyond the words in its column. */

import type { NodeId } from '#raft';
import { type Mark, marksOf, pointsAt, type Step } from '#view/step';
import { useView } from '../../current-view.ts';
import { useSessionState } from '../../session-context.tsx';
import { useStageScene } from '../../state/stage-scene.ts';

/** Returns the followers whose rows have the marks for match and next. */
export function useRailedFollowers({ scene, isDetailed }: Step, marks: readonly Mark[]): readonly NodeId[] {
  const { isLesson, isAsking, slide, story } = useStageScene();
  const isStory = story !== undefined;
  const isLogsView = useView().name === 'logs';
  const selected = useSelectedNode();
  // A scene that points at nothing may be about any mark.
  const isInScene = scene !== undefined && (!scene.points?.length || pointsAt(scene, 'progress'));
  const showsAll = isDetailed || isLogsView || isInScene || isLesson || isAsking || isStory || slide !== undefined;
  const repaired = nodesWithConflicts(marks);
  return marksOf(marks, 'progress')
    .filter(({ node, isProbed }) => showsAll || isProbed || node === selected || repaired.includes(node))
    .map(({ node }) => node);
}

/** Outside lessons, slides and scenes, returns the followers whose state matters now: it has changed or is paused, or they have just replied. */
export function useProgressNews({ scene }: Step, marks: readonly Mark[], isWanted: boolean): readonly NodeId[] {
  const { isLesson, slide } = useStageScene();
  if (!isWanted || isLesson || slide !== undefined || scene !== undefined) return [];
  const marked = marksOf(marks, 'tag').filter(({ column, tone }) => column === 'state' && tone !== undefined);
  const replies = marksOf(marks, 'cause').filter(({ flight }) => flight.message.type === 'MsgAppResp');
  return [...marked.map(({ node }) => node), ...replies.map(({ flight }) => flight.message.from)];
}

/**
 * Returns the followers whose progress an improvised slide shows: all with More detail, the selected one, and those whose logs the step
 * repairs. A new leader probes every follower, so probing alone is no reason.
 */
export function useFollowersOnSlide({ scene, isDetailed }: Step, marks: readonly Mark[]): readonly NodeId[] {
  const isImprovised = useStageScene(({ slide }) => slide?.isImprovised === true);
  const selected = useSelectedNode();
  if (!isImprovised) return [];
  const repaired = scene === undefined ? nodesUnderRepair(marks) : [];
  return marksOf(marks, 'progress')
    .map(({ node }) => node)
    .filter((node) => isDetailed || node === selected || repaired.includes(node));
}

function useSelectedNode(): NodeId | undefined {
  return useSessionState(({ selection }) => (selection?.type === 'node' ? selection.node : undefined));
}

/** Returns the nodes that fail a consistency check or lose an entry. */
function nodesWithConflicts(marks: readonly Mark[]): readonly NodeId[] {
  const failedChecks = marksOf(marks, 'check').filter(({ check }) => check.result === 'failed');
  return [...marksOf(marks, 'lost'), ...failedChecks].map(({ node }) => node);
}

/** Adds the nodes whose rejection has just reached the leader, and those whose state has changed for a reason other than a success. */
function nodesUnderRepair(marks: readonly Mark[]): readonly NodeId[] {
  const changes = marksOf(marks, 'tag').filter(({ column, tone }) => column === 'state' && tone === 'subject');
  const arrived = marksOf(marks, 'cause').map(({ flight }) => flight.message);
  const rejections = arrived.filter(({ type, reject }) => type === 'MsgAppResp' && reject);
  return [...nodesWithConflicts(marks), ...changes.map(({ node }) => node), ...rejections.map(({ from }) => from)];
}
