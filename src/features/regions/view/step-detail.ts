/** Decides which numbers the replicas show beside their roles. */
import { pointsAt, type Step } from '#view/step';

export type Detail = 'term' | 'last' | 'applied' | 'epoch';

const POINTED = [
  ['votes', 'term'],
  ['members', 'epoch'],
  ['values', 'applied'],
] as const;

/** `isForAll`: a scene points at these numbers, so every region shows them. Otherwise only the step's region does. */
export function stepDetail(step: Step): { readonly kind: Detail; readonly isForAll: boolean } | undefined {
  const pointed = POINTED.find(([part]) => pointsAt(step.scene, part))?.[1];
  const kind = pointed ?? (step.scene === undefined ? eventDetail(step) : undefined);
  return kind && { kind, isForAll: pointed !== undefined };
}

function eventDetail({ kind, subject, decision: { before, after, frame } }: Step): Detail | undefined {
  if (kind === 'routine' || before?.health !== 'up' || after?.health !== 'up') return undefined;
  const [was, is] = [before.member?.info?.epoch, after.member?.info?.epoch];
  if (was?.keys !== is?.keys || was?.members !== is?.members || frame.facts.some(({ type }) => type === 'EpochPassed')) return 'epoch';
  if (before.term !== after.term || before.state !== after.state || kind === 'vote' || kind === 'refusal' || kind === 'count-vote')
    return 'term';
  if (before.commit !== after.commit) return 'applied';
  return subject.entries.length > 0 ? 'last' : undefined;
}
