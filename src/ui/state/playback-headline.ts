/** Tells which kind of text playback at Auto speed shows. The narration and Pause both ask, so that Pause shows what the text describes. */
import type { SessionState } from '#session';
import type { Frame } from '#sim';

type Telling = SessionState['telling'];

/** True if playback has nothing to announce but heartbeats, or further elections that fail. */
export function isQuiet({ calm, heldSince, moment }: Telling): boolean {
  return calm || heldSince === null || moment?.type === 'no-majority';
}

/** True once the latest event's headline has given way to a sentence about the cluster's state. */
export function isHeadlineOver({ calm, heldSince, isPast }: Telling, { nodes }: Frame): boolean {
  const isLeaderless = nodes.every(({ state, health }) => health !== 'up' || state !== 'StateLeader');
  return heldSince === null || calm || (isPast && isLeaderless);
}
