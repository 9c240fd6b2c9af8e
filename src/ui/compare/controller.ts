/** Connects a session's `Comparison` with the page. A session has one, from its first comparison on. */

import { type FileProblem, framesOfActs } from '#scenario';
import { type ComparedHarm, type Comparison, loadComparison, type OutcomeFinder, type Session } from '#session';
import { type Alignment, type FrameNumber, mapPair, type Pair } from '#sim';
import { findHarm, outcomeFinder } from '#view/compare';
import { fileProblemText } from '#view/export';
import { readAhead } from '#view/summary';
import type { Catalogue } from '#view/text';
import { comparisonState, runWithoutScenes } from '../state/comparison/comparison.ts';
import { sessionState } from '../state/run-state.ts';
import { scenesOf } from '../state/scenes/scene.ts';
import { hasAuthor, shareScene, stageScene } from '../state/stage-scene.ts';

/** `text` is the catalogue for notices. */
const controllers = sessionState<{ readonly comparison?: Promise<Comparison> | undefined; readonly text?: Catalogue }>({});

/** Rejects if the code cannot be fetched; the next call tries again. */
export function comparisonFor(session: Session, text: Catalogue): Promise<Comparison> {
  const comparison = controllers.get(session).comparison ?? create(session);
  controllers.set(session, { comparison, text });
  return comparison.catch((error: unknown) => {
    controllers.set(session, { comparison: undefined });
    throw error;
  });
}

async function create(session: Session): Promise<Comparison> {
  const onProblem = (problem: FileProblem): void => {
    const { text } = controllers.get(session);
    session.store.setState({ notice: { code: 'no-comparison', detail: text ? fileProblemText(text, problem) : '' } });
  };
  const isLesson = (): boolean => hasAuthor(stageScene.get(session));
  const comparison = new (await loadComparison())(session, { outcomeFinder: finderOf, findHarm: harmOf, readAhead, isLesson, onProblem });
  shareScene(session, comparison.sessions[1]);
  comparison.store.subscribe(({ runs }) => comparisonState.set(session, { open: runs && { ...runs, comparison } }));
  for (const [position, own] of comparison.sessions.entries()) {
    const other = comparison.sessions[1 - position] as Session;
    own.store.subscribe(({ selection }, before) => selection !== null && selection !== before.selection && other.select(null));
  }
  return comparison;
}

function harmOf(sessions: Pair<Session>, alignment: Alignment, outcome: Pair<FrameNumber>): ComparedHarm | undefined {
  const harm = findHarm(mapPair(sessions, runWithoutScenes), outcome);
  return harm && { frames: alignment.pairAt(harm.side, harm.step), subject: harm, stopsOutcome: harm.isUnsafe };
}

function finderOf(sessions: Pair<Session>, alignment: Alignment, hasEnded: Pair<() => boolean>): OutcomeFinder {
  const runs = mapPair(sessions, (session, side) => {
    const lastCommand = framesOfActs(session.scenario());
    const earliest = (): number => {
      const { scenes, lastDescribedFrame } = scenesOf(session);
      return Math.max(lastCommand, scenes.findLast(({ frame }) => frame <= lastDescribedFrame)?.frame ?? 0);
    };
    return { run: runWithoutScenes(session), earliest, hasEnded: hasEnded[side] };
  });
  return outcomeFinder(runs, alignment);
}
