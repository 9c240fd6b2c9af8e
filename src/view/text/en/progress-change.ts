/** English: a step at which a leader's record of a follower changes. */
import { plural } from '#common';
import type { NodeId } from '#raft';
import { capitalized, verb } from './free-play/phrases.ts';
import { some } from './reasons.ts';

export const PROGRESS_CHANGE_EN = {
  moves: (ids: readonly NodeId[], before: string, after: string): string =>
    `${capitalized(ids)} ${verb(ids, 'goes', 'go')} from ${before} to ${after}.`,
  means: {
    StateProbe: 'The leader does not know for certain where their logs match, so it sends one request at a time.',
    StateReplicate: 'The leader now knows where their logs match, so it sends new entries without waiting for replies.',
    StateSnapshot: 'The leader sends no entries until it learns the result of the snapshot.',
  },
  windowFull: (ids: readonly NodeId[]): string => `The ${verb(ids, 'window', 'windows')} for ${some(ids)} ${verb(ids, 'is', 'are')} full.`,
  holdsBack: (count: number): string => `With ${plural(count, 'request')} unacknowledged, the leader holds back further entries.`,
};
