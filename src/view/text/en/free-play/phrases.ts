/** English: the phrases that the texts about outcomes, scenes and comparisons share. */
import { listed, capitalized as withCapital } from '#common';
import type { NodeId } from '#raft';
import { ref } from '../names.ts';
import { some } from '../reasons.ts';

/** More alternatives than this are not listed one by one. */
export const MOST_CHOICES = 2;

export const list = (items: readonly (string | number)[]): string => listed(items);
export const capitalized = (ids: readonly NodeId[]): string => some(ids).replace(/(?<! )node(?=s? \d)/, 'Node');
export const verb = (ids: readonly unknown[], one: string, many: string): string => (ids.length === 1 ? one : many);
export const times = (count: number): string => ['once', 'twice'][count - 1] ?? `${count} times`;
export const oneOf = (ids: readonly NodeId[]): string =>
  ids.length > MOST_CHOICES ? `one of ${some(ids)}` : ids.map((id) => ref.node(id)).join(' or ');
export { duration } from '../../duration.ts';
/** A user's key keeps its case. */
export const opening = (clause: string): string => clause.replace(/^(?:the|nodes?|sites?|entry|one) /, withCapital);
/** Lets a sentence continue another. A name such as PreVote, and a write such as X=1, keep their case. */
export const lowered = (sentence: string): string => sentence.replace(/^[A-Z](?=[a-z]*[ ,])/, (first) => first.toLowerCase());
