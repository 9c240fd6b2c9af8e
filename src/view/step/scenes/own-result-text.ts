/** Words the result of a scene in which the leader has merely stayed, as far as possible with the sentences of a paused step. */
import type { FrameNumber } from '#sim';
import { repairsText } from '../outcome/return-text.ts';
import { keyEventSentences, stepClauses } from '../step-text.ts';
import type { OwnResult } from './own-result.ts';
import { type Candidate, type SceneScope, twoSentences } from './reasons/scope.ts';
import { stalledFollower } from './reasons/stalled.ts';

interface OwnText {
  readonly headline: string;
  readonly reason: Candidate;
}

export function ownResultText(scope: SceneScope, result: OwnResult): OwnText {
  const { run, summary, text } = scope;
  if (result.type === 'step') return stepText(scope, result.step);
  if (result.type === 'repair') return { headline: repairsText(run, summary, text) as string, reason: text.story.rule.consistency };
  const { snapshot, caughtUp } = text.scenes.reason;
  return {
    headline: text.summary.headline.sentence([text.summary.catchUp[result.way](result.nodes)]),
    reason: result.way === 'snapshot' ? snapshot : caughtUp,
  };
}

function stepText(scope: SceneScope, step: FrameNumber): OwnText {
  const { run, text } = scope;
  const decision = run.keyEvents().at(step)?.decision ?? step;
  const { result, because, so, effect } = stepClauses(run, decision, text);
  const { event, facts } = run.frame(decision);
  const firstThatFits = (...reasons: readonly Candidate[]): Candidate => twoSentences(scope, undefined, reasons);
  // The line above the headline already names the command.
  if (event.type === 'command') {
    const taken = facts.find((fact) => fact.type === 'SnapshotTaken');
    if (taken !== undefined) return { headline: text.events.snapshotTaken(event.node, taken.snapshot.index), reason: firstThatFits(so) };
    if ('peer' in event.command) {
      const { node, peer } = event.command;
      const headline = text.summary.headline.sentence([text.scenes.clause.probes(node, peer)]);
      return { headline, reason: stalledFollower(scope, (id) => id === peer) ?? firstThatFits(so) };
    }
  }
  return { headline: result ?? keyEventSentences(run, step, text).headline, reason: firstThatFits(effect, because, so) };
}
