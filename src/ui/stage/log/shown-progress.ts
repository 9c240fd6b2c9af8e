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
  const selected = useSessionState(({ selection }) => (selection?.type === 'node' ? selection.node : undefined));
  // A scene that points at nothing may be about any mark.
  const isInScene = scene !== undefined && (!scene.points?.length || pointsAt(scene, 'progress'));
  const showsAll = isDetailed || isLogsView || isInScene || isLesson || isAsking || isStory || slide !== undefined;
  const repaired = [...marksOf(marks, 'lost'), ...marksOf(marks, 'check').filter(({ check }) => check.result === 'failed')];
  return marksOf(marks, 'progress')
    .filter(({ node, isProbed }) => showsAll || isProbed || node === selected || repaired.some((mark) => mark.node === node))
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
