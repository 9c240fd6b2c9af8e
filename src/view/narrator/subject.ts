/** Finds what the picture highlights at an outcome. That comes from the chosen claims, so it is the same in every language. */
import type { ToldOutcome } from '../step/narrator.ts';
import type { NarratedRun } from '../step/run.ts';
import { chooseHeadline } from './choose/choose.ts';
import type { Outcome } from './range/outcome.ts';
import { findingsOf } from './tell.ts';

export function subjectOf(run: NarratedRun, outcome: Outcome): Pick<ToldOutcome, 'subject' | 'lostWrites'> {
  const { findings, policy, range } = findingsOf(run, outcome);
  const { headline, further } = chooseHeadline(findings, policy);
  const { state, scene } = range;
  const told = [...headline, ...further].flatMap(({ about }) => about ?? []);
  const lostWrites = scene === undefined && state === undefined ? [] : told.flatMap((about) => about.lostWrites ?? []);
  // An outcome without commands is about the state in which the run has settled, unless its headline is a change.
  const isChange = headline.some(({ role }) => role === undefined);
  const named = scene === undefined && !isChange ? [] : headline.flatMap(({ about }) => about ?? []);
  const nodes = named.find((about) => about.nodes?.length)?.nodes;
  if (nodes !== undefined) {
    const entries = named.find((about) => about.entries !== undefined)?.entries ?? [];
    return { subject: { nodes, entries, replacesEvent: true }, lostWrites };
  }
  if (state === undefined && scene === undefined) return { subject: undefined, lostWrites };
  const subject = { nodes: state?.nodes ?? range.leaders, entries: state?.entries ?? [], replacesEvent: scene !== undefined };
  return { subject, lostWrites };
}
