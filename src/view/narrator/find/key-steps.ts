/** An etcd cluster has no outcomes, so the sentences of its most important steps stand for the result of a scene. */
import type { EventKind, FrameNumber } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import type { Findings } from '../choose/choose.ts';
import type { Claim } from '../claims/claim.ts';
import { keyStepsBetween } from '../range/key-steps.ts';
import { twoSentences } from './reasons/choices.ts';

/** The most important first. `printed` is any step at which a command of the terminal prints something. */
const RESULTS: readonly EventKind[] = ['violation', 'printed', 'stop', 'win', 'configuration', 'installed', 'step-down'];
/** These mostly follow from a more important result. */
const IMPLIED: readonly EventKind[] = ['configuration', 'step-down'];

/** Returns undefined if nothing has happened after the step `from`, up to and including `to`. */
export function keyStepFindings(run: NarratedRun, from: FrameNumber, to: FrameNumber): Findings | undefined {
  const events = run.keyEvents();
  const steps = keyStepsBetween(events, from, to);
  const isOfKind = (step: FrameNumber, kind: EventKind): boolean =>
    kind === 'printed' ? run.frame(step).facts.some(({ type }) => type === 'Printed') : events.at(step)?.kind === kind;
  const latest = RESULTS.flatMap((kind) => {
    const step = steps.findLast((each) => isOfKind(each, kind));
    return step === undefined ? [] : { step, kind };
  });
  const [main] = latest;
  if (main === undefined) return undefined;
  const { step } = main;
  const further = latest.filter((other) => other.step !== step && !IMPLIED.includes(other.kind));
  const parts = (['cause', 'outcomes', 'because', 'effect', 'so'] as const).map((part): Claim => ({ type: 'step', step, part }));
  return {
    claims: [{ type: 'step', step, part: 'headline', role: 'own-result' }],
    changes: further.map((other) => ({ type: 'step', step: other.step, part: 'headline' })),
    oldNews: [],
    explain: () => ({ choices: twoSentences(undefined, parts) }),
  };
}
