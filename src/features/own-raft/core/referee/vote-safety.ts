/**
 * The rules of elections that protect safety. They look at the votes that were really cast in the cluster, so a node's role, its
 * `votedFor` and the call in which it acts do not matter.
 */
import type { VoteReply } from '#node';
import type { EntryId, NodeId, Term } from '#raft';
import { isUpToDate, lastId } from '../adapter/observer.ts';
import { type Case, type Departure, departure, isMajority } from './rules.ts';

interface Election {
  /** By voter. A candidate's own vote is added when it wins. */
  readonly votes: Map<NodeId, NodeId>;
  /** By candidate: its last entry when it first asked for votes. */
  readonly candidates: Map<NodeId, EntryId>;
  winner?: NodeId;
}

/** The number of fields of RequestVote in Figure 2. */
const VOTE_FIELDS = 4;

export class VoteSafety {
  readonly #elections = new Map<Term, Election>();

  /** Takes the calls of one run in order, and returns the rule that a call breaks. */
  check(call: Case): Departure | undefined {
    const { id, before, after, effects } = call;
    const { candidates } = this.#election(after.currentTerm);
    if (after.currentTerm !== before.currentTerm) candidates.delete(id);
    const asks = effects.some((effect) => effect.type === 'requestVote' && effect.args.term === after.currentTerm);
    if (asks && after.role === 'candidate' && !candidates.has(id)) candidates.set(id, lastId(after.entries));
    return this.#checkStart(call) ?? this.#checkGrant(call) ?? this.#checkWin(call) ?? this.#checkRequests(call);
  }

  #election(term: Term): Election {
    if (!this.#elections.has(term)) this.#elections.set(term, { votes: new Map(), candidates: new Map() });
    return this.#elections.get(term) as Election;
  }

  /** A vote that was cast must outlive a restart. */
  #checkStart({ id, input, before, after }: Case): Departure | undefined {
    if (input.type !== 'start' || !this.#election(before.currentTerm).votes.has(id)) return undefined;
    if (after.currentTerm < before.currentTerm) return departure('restore', 'currentTerm', after.currentTerm, before.currentTerm);
    const forgets = after.currentTerm === before.currentTerm && after.votedFor === null && before.votedFor !== null;
    return forgets ? departure('restore', 'votedFor', null, before.votedFor) : undefined;
  }

  #checkGrant(call: Case): Departure | undefined {
    const { id, input, before, after } = call;
    const reply = call.result as VoteReply;
    // A reply with a later term ends the candidacy.
    if (input.type !== 'requestVote' || !reply.voteGranted || reply.term > input.args.term) return undefined;
    const { from, args } = input;
    // An extra field can make the request a poll, as in PreVote. A candidate that wins by such answers has no majority.
    if (Object.keys(args).length > VOTE_FIELDS && (after.currentTerm !== args.term || after.votedFor !== from)) return undefined;
    const { votes, candidates } = this.#election(args.term);
    const isStanding = after.role === 'candidate' && after.currentTerm === args.term && candidates.has(id);
    if (isStanding || (votes.get(id) ?? from) !== from) return departure('one-vote', 'reply.voteGranted', true, false);
    if (votes.has(id)) return undefined;
    votes.set(id, from);
    const last = candidates.get(from) ?? { term: args.lastLogTerm, index: args.lastLogIndex };
    return isUpToDate(last, lastId(before.entries))
      ? unsavedVote(call, args.term, from)
      : departure('up-to-date', 'reply.voteGranted', true, false);
  }

  #checkWin({ id, after, record }: Case): Departure | undefined {
    const election = this.#election(after.currentTerm);
    if (after.role !== 'leader' || election.winner === id) return undefined;
    if (!election.votes.has(id)) election.votes.set(id, id);
    const count = [...election.votes.values()].filter((vote) => vote === id).length;
    if (!isMajority(count, record)) return departure('needs-majority', 'votes', count, `≥ ${((record.peers.length + 1) >> 1) + 1}`);
    election.winner = id;
    return undefined;
  }

  /** Only the winner of a term acts as its leader, and only once a restart cannot undo its own vote. */
  #checkRequests(call: Case): Departure | undefined {
    for (const effect of call.effects) {
      if (effect.type !== 'appendEntries' && effect.type !== 'installSnapshot') continue;
      const { term } = effect.args;
      const { winner = null } = this.#election(term);
      const found =
        winner === call.id ? unsavedVote(call, term, winner) : departure('leader-sends', `leader(term ${term})`, winner, call.id);
      if (found !== undefined) return found;
    }
    return undefined;
  }
}

function unsavedVote({ saved, checksPersistence }: Case, term: Term, candidate: NodeId): Departure | undefined {
  if (!checksPersistence || saved.currentTerm > term) return undefined;
  if (saved.currentTerm < term) return departure('persist-vote', 'saved.currentTerm', saved.currentTerm, term);
  return saved.votedFor === candidate ? undefined : departure('persist-vote', 'saved.votedFor', saved.votedFor, candidate);
}
