/** Which facts are told by what stands around the core. */
import type { AnyFact } from '#node';

/** Of a terminal. */
export const TERMINAL: readonly AnyFact['type'][] = ['JobStarted', 'Printed', 'JobWaits', 'JobInput', 'JobEnded', 'EndpointTried'];

/** Behind the flush that they are about: no Ready waits for it. */
export const SNAPSHOT_FACTS: readonly (AnyFact['type'] | undefined)[] = ['SnapshotTaken', 'SplitOff'];

/** Told while entries are applied. */
const APPLYING: readonly AnyFact['type'][] = ['Applied', 'RequestRepeated', 'ConfApplied', 'ConfCancelled'];
/** Not the core's, so they end what the core noticed in one go. */
export const NON_CORE_FACTS: readonly AnyFact['type'][] = [
  ...APPLYING,
  'FlushStarted',
  'Flushed',
  'SnapshotInstalled',
  'SnapshotTaken',
  'SplitOff',
  'ReadServed',
  'RequestDropped',
  'ProposalHeld',
  'ProposalsReleased',
  'Recovered',
  'Crashed',
  'Stopped',
  ...TERMINAL,
];

/** From `from` on, what was noticed while the next entry was applied: a change of members moves the core, too. */
export function appliedFacts(facts: readonly AnyFact[], from: number): readonly AnyFact[] {
  const at = facts.findIndex(({ type }, i) => i >= from && NON_CORE_FACTS.includes(type));
  const end = facts[at];
  return end === undefined || !APPLYING.includes(end.type) ? [] : facts.slice(from, at + 1);
}

/** raftexample applies its own removal, and calls Advance no more. */
export function isOwnRemoval(fact: AnyFact): boolean {
  return fact.type === 'ConfApplied' && fact.isLast === true;
}

/** The process then ends at its next input, without handling it. */
export function isExitOfRaftexample(fact: AnyFact): boolean {
  return fact.type === 'Stopped' && fact.failure.code === 'member-removed' && fact.failure.isRaftexample === true;
}

/** The node starts with an empty disk, so it reads nothing. */
export function isFirstStart(fact: AnyFact): boolean {
  return fact.type === 'Recovered' && fact.records === 0 && fact.snapshot.index === 0;
}

/** Whether the core's switch of configuration at `position` comes from an applied entry, and not from a snapshot. */
export function isPartOfApplying(facts: readonly AnyFact[], position: number): boolean {
  return facts.find(({ type }, i) => i > position && (type === 'LogRestored' || NON_CORE_FACTS.includes(type)))?.type === 'ConfApplied';
}
