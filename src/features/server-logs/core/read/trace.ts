/**
 * Raft's state tracing, as etcd writes it when it is built with `with_tla`: one object a line, one line an event, in the order in which
 * all happened. `{"ts":1718271673.27,"tag":"trace","event":{"name":"BecomeLeader","nid":"2","state":{"term":2,…},…}}`. PreVote is not traced.
 */
import { MESSAGE_TYPES, type MessageType } from '#raft';
import type { MemberId, Place, Role, Statement } from '../facts.ts';
import { type Micros, SECOND } from '../time.ts';
import type { OpenLine } from './open-line.ts';
import type { AttributedStatement } from './raft-lines.ts';

/** Its fields may come in any order, but the event is the last of them. */
const TAG = '"tag":"trace"';
const LATEST_TAG = 400;

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? (value as Fields) : {});
const numberOf = (value: unknown) => (Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : 0);
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
/** Names are short. What is no text has none: an object may say that it cannot be turned into one. */
const nameOf = (value: unknown) => (typeof value === 'string' ? value.slice(0, 40) : '');

/** Decimal here, hexadecimal in all other lines of etcd. */
const idOf = (value: unknown) => (typeof value === 'string' && /^\d{1,20}$/.test(value) ? BigInt(value).toString(16) : '');

/** What the event says of its node, as it was at that moment. */
interface TracedState {
  readonly role: Role;
  readonly term: number;
  /** '0': for nobody. */
  readonly vote: MemberId;
  readonly commit: number;
  /** Index of the last entry. */
  readonly last: number;
  /** While the configuration is joint there are two lists of voters. */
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
  /** How many it brings; of a snapshot the index of its last one. */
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

/** Whom a node follows is known from the appends that it receives. */
export class TracedNodes {
  readonly #follows = new Map<MemberId, Followed>();
  /** All that the last line says that was read; undefined: it was no such line. */
  event: TracedEvent | undefined;

  /** Undefined: this is no such line. Its node counts as the writer of the line, though one file has all nodes. */
  read(line: OpenLine): readonly AttributedStatement[] | undefined {
    this.event = undefined;
    if (!line.text.startsWith('{') || !line.text.slice(0, LATEST_TAG).includes(TAG)) return undefined;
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

  /** A leader leaves its own term only when no majority answers, or when it is no longer a voter. */
  #quorumLoss(by: MemberId, term: number, { conf }: Fields): readonly Statement[] {
    const known = this.#follows.get(by);
    const isVoter = idsOf(listOf(conf)[0]).includes(by);
    return known !== undefined && known.leader === by && known.term === term && isVoter ? [{ type: 'no-quorum' }] : [];
  }

  /** The append that made it a follower came before. */
  #leaderIn(by: MemberId, term: number): MemberId | undefined {
    const known = this.#follows.get(by);
    return known !== undefined && known.term === term && known.leader !== by ? known.leader : undefined;
  }

  /** Only what is new: a node hears its leader ten times a second. */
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

/** Without fields: the line is cut. */
function parsed(text: string): Fields {
  try {
    return fieldsOf(JSON.parse(text));
  } catch {
    return {};
  }
}

const idsOf = (value: unknown) => listOf(value).flatMap((id) => idOf(id) || []);

/** Of an empty configuration the list is left out. */
function configured({ prop }: Fields): readonly Statement[] {
  const voters = idsOf(fieldsOf(fieldsOf(prop).cc).newconf);
  return voters.length === 0 ? [] : [{ type: 'voters', voters }];
}

/** The voter's last entry is not in the event. */
function answered(candidate: MemberId, term: number, isRejected: boolean, vote: MemberId): Statement {
  return { type: 'answered', pre: false, answer: isRejected ? 'rejected' : 'cast', candidate, term, last: { term: 0, index: 0 }, vote };
}

function higherTerm({ type, from, term }: Fields, own: number): readonly Statement[] {
  return numberOf(term) > own ? [{ type: 'higher-term', from: idOf(from), message: nameOf(type), term: numberOf(term) }] : [];
}
