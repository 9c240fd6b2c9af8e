/**
 * Reads the state tracing that etcd's Raft writes when it is built with `with_tla`. Each line is one event, in the order in which they
 * happened: `{"ts":1718271673.27,"tag":"trace","event":{"name":"BecomeLeader","nid":"2","state":{"term":2,…},…}}`. PreVote is not traced.
 */
import { MESSAGE_TYPES, type MessageType } from '#raft';
import type { MemberId, Place, Role, Statement } from '../facts.ts';
import { type Micros, SECOND } from '../time.ts';
import type { OpenLine } from './open-line.ts';
import type { AttributedStatement } from './raft-lines.ts';

/** Marks a trace line. The fields may come in any order, but the long event is last, so the tag is near the start. */
const TAG = '"tag":"trace"';
const TAG_SEARCH_LENGTH = 400;

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? (value as Fields) : {});
const numberOf = (value: unknown) => (Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : 0);
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
/** Returns a string cut to 40 characters, or '' for any other value. Converting an arbitrary object to a string could throw. */
const nameOf = (value: unknown) => (typeof value === 'string' ? value.slice(0, 40) : '');

/** Converts a trace's decimal ID to the hexadecimal form of etcd's other lines. */
const idOf = (value: unknown) => (typeof value === 'string' && /^\d{1,20}$/.test(value) ? BigInt(value).toString(16) : '');

/** The node's state at the time of an event. */
interface TracedState {
  readonly role: Role;
  readonly term: number;
  /** The candidate that the node voted for, or '0' if it has not voted. */
  readonly vote: MemberId;
  readonly commit: number;
  /** Index of the last entry. */
  readonly last: number;
  /** The voters. While the configuration is joint, `outgoing` holds the old ones. */
  readonly voters: readonly MemberId[];
  readonly outgoing: readonly MemberId[];
}

/** A message that the node sends or receives. */
export interface TracedMessage {
  readonly type: MessageType;
  readonly from: MemberId;
  readonly to: MemberId;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  /** The number of entries. For a snapshot, it is the snapshot's last index. */
  readonly entries: number;
  readonly commit: number;
  readonly reject: boolean;
  readonly rejectHint: number;
}

interface TracedEvent {
  readonly name: string;
  readonly by: MemberId;
  readonly state: TracedState;
  readonly message: TracedMessage | undefined;
}

export interface TracedLine extends TracedEvent, Place {
  readonly at: Micros;
}

const ROLES: ReadonlyMap<unknown, Role> = new Map([
  ['StateFollower', 'follower'],
  ['StatePreCandidate', 'pre-candidate'],
  ['StateCandidate', 'candidate'],
  ['StateLeader', 'leader'],
]);
const TYPES = new Set<unknown>(MESSAGE_TYPES);

/** The leader of a term, as a node knows it. */
interface Followed {
  readonly leader: MemberId | undefined;
  readonly term: number;
}

/** Reads trace lines in order. It remembers each node's leader, which it infers from the appends that the node receives. */
export class TracedNodes {
  readonly #follows = new Map<MemberId, Followed>();
  /** The event of the line that was read last, or undefined if that was not a trace line. */
  event: TracedEvent | undefined;

  /**
   * Returns the line's statements, such as that a node has become the leader, or undefined if it is not a trace line. The event's node
   * becomes the line's writer, because one file may hold all nodes.
   */
  read(line: OpenLine): readonly AttributedStatement[] | undefined {
    this.event = undefined;
    if (!line.text.startsWith('{') || !line.text.slice(0, TAG_SEARCH_LENGTH).includes(TAG)) return undefined;
    const { ts, event: written } = parsed(line.text);
    const event = fieldsOf(written);
    const by = idOf(event.nid);
    if (by === '') return undefined;
    line.writer = by;
    if (typeof ts === 'string' && line.stamp.read(ts, 0)) line.take(line.stamp);
    if (typeof ts === 'number' && ts >= 0 && ts < Number.MAX_SAFE_INTEGER / SECOND) {
      line.at = Math.round(ts * SECOND);
      line.precision = 1;
      line.hasYear = true;
      line.hasZone = true;
    }
    this.event = { name: nameOf(event.name), by, state: stateOf(event), message: messageOf(fieldsOf(event.msg)) };
    return this.#statements(by, event).map((says) => ({ by, says }));
  }

  #statements(by: MemberId, event: Fields): readonly Statement[] {
    const term = numberOf(fieldsOf(event.state).term);
    const message = fieldsOf(event.msg);
    const [from, to, sent] = [idOf(message.from), idOf(message.to), numberOf(message.term)];
    switch (event.name) {
      case 'InitState':
        this.#follows.delete(by);
        return [{ type: 'boot', sign: 'trace' }];
      case 'ApplyConfChange':
        return configured(event);
      case 'BecomeFollower':
        return [
          ...this.#quorumLoss(by, term, event),
          { type: 'role', role: 'follower', term },
          ...this.#following(by, this.#leaderIn(by, term), term),
        ];
      case 'BecomeCandidate':
        return [{ type: 'campaign', term: term - 1 }, { type: 'role', role: 'candidate', term }, ...this.#following(by, undefined, term)];
      case 'BecomeLeader':
        return [{ type: 'role', role: 'leader', term }, ...this.#following(by, by, term)];
      case 'SendRequestVoteRequest':
        return [{ type: 'asked', pre: false, to, term: sent, last: { term: numberOf(message.logTerm), index: numberOf(message.index) } }];
      case 'SendRequestVoteResponse':
        return to === by ? [] : [answered(to, sent, message.reject === true, idOf(fieldsOf(event.state).vote))];
      case 'ReceiveRequestVoteResponse':
        return [...higherTerm(message, term), { type: 'heard', pre: false, granted: message.reject !== true, from, term: sent }];
      case 'ReceiveAppendEntriesRequest':
        return sent < term ? [] : this.#following(by, from, sent);
      case 'ReceiveAppendEntriesResponse':
        return higherTerm(message, term);
      default:
        return [];
    }
  }

  /** Infers a lost quorum. A leader that is still a voter steps down within its own term only if no majority answers. */
  #quorumLoss(by: MemberId, term: number, { conf }: Fields): readonly Statement[] {
    const known = this.#follows.get(by);
    const isVoter = idsOf(listOf(conf)[0]).includes(by);
    return known !== undefined && known.leader === by && known.term === term && isVoter ? [{ type: 'no-quorum' }] : [];
  }

  /** Returns the node's known leader in this term. The append that makes a node a follower is traced before the change of role. */
  #leaderIn(by: MemberId, term: number): MemberId | undefined {
    const known = this.#follows.get(by);
    return known !== undefined && known.term === term && known.leader !== by ? known.leader : undefined;
  }

  /** Returns a `follows` statement only if the leader or its term has changed, because heartbeats repeat it many times a second. */
  #following(by: MemberId, leader: MemberId | undefined, term: number): readonly Statement[] {
    const known = this.#follows.get(by);
    if (known?.leader === leader && (leader === undefined || known?.term === term)) return [];
    this.#follows.set(by, { leader, term });
    return [{ type: 'follows', leader, term }];
  }
}

function stateOf(event: Fields): TracedState {
  const state = fieldsOf(event.state);
  const [voters, outgoing] = listOf(event.conf).map(idsOf);
  const next = event.name === 'ApplyConfChange' ? idsOf(fieldsOf(fieldsOf(event.prop).cc).newconf) : [];
  return {
    role: ROLES.get(event.role) ?? 'follower',
    term: numberOf(state.term),
    vote: idOf(state.vote),
    commit: numberOf(state.commit),
    last: numberOf(event.log),
    voters: next.length > 0 ? next : (voters ?? []),
    outgoing: outgoing ?? [],
  };
}

function messageOf(fields: Fields): TracedMessage | undefined {
  const { type, reject } = fields;
  if (!TYPES.has(type)) return undefined;
  const [from, to] = [idOf(fields.from), idOf(fields.to)];
  const [term, logTerm, index] = [numberOf(fields.term), numberOf(fields.logTerm), numberOf(fields.index)];
  const [entries, commit, rejectHint] = [numberOf(fields.entries), numberOf(fields.commit), numberOf(fields.rejectHint)];
  return { type: type as MessageType, from, to, term, logTerm, index, entries, commit, reject: reject === true, rejectHint };
}

/** Parses a line, and returns no fields if it is truncated or otherwise invalid. */
function parsed(text: string): Fields {
  try {
    return fieldsOf(JSON.parse(text));
  } catch {
    return {};
  }
}

const idsOf = (value: unknown) => listOf(value).flatMap((id) => idOf(id) || []);

/** Returns the statement that lists the voters after a configuration change. The trace omits the list if it is empty. */
function configured({ prop }: Fields): readonly Statement[] {
  const voters = idsOf(fieldsOf(fieldsOf(prop).cc).newconf);
  return voters.length === 0 ? [] : [{ type: 'voters', voters }];
}

/** Returns the statement for a vote response. The event does not give a last entry, so zeros stand in for it. */
function answered(candidate: MemberId, term: number, isRejected: boolean, vote: MemberId): Statement {
  return { type: 'answered', pre: false, answer: isRejected ? 'rejected' : 'cast', candidate, term, last: { term: 0, index: 0 }, vote };
}

function higherTerm({ type, from, term }: Fields, own: number): readonly Statement[] {
  return numberOf(term) > own ? [{ type: 'higher-term', from: idOf(from), message: nameOf(type), term: numberOf(term) }] : [];
}
