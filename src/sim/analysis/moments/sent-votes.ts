/** Playback tells a vote when its reply leaves the voter. Before the disk write, the picture has no vote to show. */
import type { NodeId } from '#raft';
import type { Frame } from '../../frame.ts';
import { nodeIn } from './happening.ts';
import type { Happening } from './moment.ts';

/** Invariant: `#unsent` holds each node's latest vote, unless its reply has been sent. */
export class SentVotes {
  readonly #unsent = new Map<NodeId, Happening>();

  /** Takes every frame of a run in order, with its happening if it has one. Returns what playback tells about the frame. */
  refine(frame: Frame, happening: Happening | undefined): Happening | undefined {
    // Real logs do not record replies.
    if (frame.told !== undefined) return happening;
    const isVote = happening?.type === 'vote';
    if (isVote) this.#unsent.set(happening.node, happening);
    const other = isVote || happening?.type === 'minor' ? undefined : happening;
    const vote = this.#unsent.get(nodeIn(frame));
    if (vote === undefined || !sendsVote(frame, vote)) return other;
    this.#unsent.delete(vote.node);
    return other ?? { ...vote, frame: frame.number, time: frame.time };
  }
}

function sendsVote({ flights, number }: Frame, vote: Happening): boolean {
  return flights.some(
    ({ sentIn, message: { type, to, reject } }) => sentIn === number && type === 'MsgVoteResp' && to === vote.other && !reject,
  );
}
