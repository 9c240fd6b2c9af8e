/** The reasons of scenes in which the leader has merely stayed. As far as possible, they are the sentences of a paused step. */
import type { Claim } from '../../claims/claim.ts';
import type { SceneScope } from '../news.ts';
import { rule } from '../state.ts';
import { type Reason, twoSentences } from './choices.ts';
import { stalledFollower } from './stalled.ts';

export function ownResultReason(scope: SceneScope, result: Claim): Reason {
  if (result.type === 'repairs') return { type: 'rule-at-work', rule: 'consistency' };
  if (result.type === 'catch-up') return result.way === 'snapshot' ? rule('sends-snapshot') : undefined;
  if (result.type === 'step' && result.part === 'so') return undefined;
  const step = result.about?.step ?? 0;
  const parts = result.type === 'step' ? (['effect', 'because', 'so'] as const) : (['so'] as const);
  const stall = result.type === 'probing' ? stalledFollower(scope, (id) => id === result.node) : undefined;
  return (
    stall ??
    twoSentences(
      undefined,
      parts.map((part) => ({ type: 'step', step, part })),
    )
  );
}
