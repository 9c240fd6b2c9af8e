/**
 * Reads the state tracing that etcd's Raft writes when it is built with `with_tla`. Each line is one event, in the order in which they
 * happened: `{"ts":1718271673.27,"tag":"trace","event":{"name":"BecomeLeader","nid":"2","state":{"term":2,…},…}}`. PreVote is not traced.
 */
import { MESSAGE_TYPES, type MessageType } from '#raft';
import type { MemberId, Place, Role, Statement } from '../facts.ts';
import type { Cue } from '../order/cues.ts';
import { mergeLines, type Timed } from '../order/merge.ts';
import { SECOND } from '../time.ts';
import type { OpenLine } from './open-line.ts';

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

export interface TracedLine extends TracedEvent, Timed, Place {}

/** A node may really send the same message twice at once, so a line counts again until the time changes. */
function keysOf(run: readonly TracedLine[]): readonly string[] {
  const counts = new Map<string, number>();
  return run.map(({ at, name, by, state, message }, i) => {
    if (at !== run[i - 1]?.at) counts.clear();
    const key = JSON.stringify([at, name, by, state, message]);
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return `${key} ${counts.get(key)}`;
  });
}

/** Returns the lines without their copies. The order of a single file is causal, even if the nodes' clocks disagree, unless a node's own time goes back. */
export function tracesInOrder(files: readonly (readonly TracedLine[])[]): readonly TracedLine[] {
  const merged = mergeLines(files, { keysOf });
  const [only, ...others] = files.filter(({ length }) => length > 0);
  const latest = new Map<MemberId, number>();
  const goesForward = ({ by, at }: TracedLine): boolean => at >= (latest.get(by) ?? at) && latest.set(by, at).has(by);
  if (only === undefined || others.length > 0 || !only.every(goesForward)) return merged;
  const kept = new Set(merged);
  return only.filter((line) => kept.has(line));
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

/** What an event shows by itself. The statements of a `plain` one do not depend on earlier events. */
type Sign =
  | { readonly what: 'plain'; readonly says: readonly Statement[] }
  | { readonly what: 'start' | 'candidate' | 'leader'; readonly term: number }
  | { readonly what: 'follower'; readonly term: number; readonly isVoter: boolean }
  | { readonly what: 'append'; readonly term: number; readonly from: MemberId };

const plain = (says: readonly Statement[]): Sign => ({ what: 'plain', says });

function signOf(by: MemberId, event: Fields): Sign {
  const term = numberOf(fieldsOf(event.state).term);
  const message = fieldsOf(event.msg);
  const [from, to, sent] = [idOf(message.from), idOf(message.to), numberOf(message.term)];
  switch (event.name) {
    case 'InitState':
      return { what: 'start', term };
    case 'ApplyConfChange':
      return plain(configured(event));
    case 'BecomeFollower':
      return { what: 'follower', term, isVoter: idsOf(listOf(event.conf)[0]).includes(by) };
    case 'BecomeCandidate':
      return { what: 'candidate', term };
    case 'BecomeLeader':
      return { what: 'leader', term };
    case 'SendRequestVoteRequest':
      return plain([
        { type: 'asked', pre: false, to, term: sent, last: { term: numberOf(message.logTerm), index: numberOf(message.index) } },
      ]);
    case 'SendRequestVoteResponse':
      return plain(to === by ? [] : [answered(to, sent, message.reject === true, idOf(fieldsOf(event.state).vote))]);
    case 'ReceiveRequestVoteResponse':
      return plain([...higherTerm(message, term), { type: 'heard', pre: false, granted: message.reject !== true, from, term: sent }]);
    case 'ReceiveAppendEntriesRequest':
      return sent < term ? plain([]) : { what: 'append', term: sent, from };
    case 'ReceiveAppendEntriesResponse':
      return plain(higherTerm(message, term));
    default:
      return plain([]);
  }
}

/** Reads trace lines. Their cues remember each node's leader, which they infer from the appends that the node receives. */
export class TracedNodes {
  readonly #follows = new Map<MemberId, Followed>();
  /** The event of the line that was read last, or undefined if that was not a trace line. */
  event: TracedEvent | undefined;

  /** Returns undefined if it is not a trace line. The event's node becomes the line's writer, because one file may hold all nodes. */
  read(line: OpenLine): Cue | undefined {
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
    return this.#cueOf(by, signOf(by, event));
  }

  #cueOf(by: MemberId, sign: Sign): Cue {
    const isRoutine = sign.what === 'append' || (sign.what === 'plain' && sign.says.length === 0);
    return { by, key: `${by} ${JSON.stringify(sign)}`, isRoutine, statements: () => this.#statements(by, sign) };
  }

  #statements(by: MemberId, sign: Sign): readonly Statement[] {
    if (sign.what === 'plain') return sign.says;
    const { term } = sign;
    switch (sign.what) {
      case 'start':
        this.#follows.delete(by);
        return [{ type: 'boot', sign: 'trace' }];
      case 'follower':
        return [
          ...this.#quorumLoss(by, term, sign.isVoter),
          { type: 'role', role: 'follower', term },
          ...this.#following(by, this.#leaderIn(by, term), term),
        ];
      case 'candidate':
        return [{ type: 'campaign', term: term - 1 }, { type: 'role', role: 'candidate', term }, ...this.#following(by, undefined, term)];
      case 'leader':
        return [{ type: 'role', role: 'leader', term }, ...this.#following(by, by, term)];
      case 'append':
        return this.#following(by, sign.from, term);
    }
  }

  /** Infers a lost quorum. A leader that is still a voter steps down within its own term only if no majority answers. */
  #quorumLoss(by: MemberId, term: number, isVoter: boolean): readonly Statement[] {
    const known = this.#follows.get(by);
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
  return numberOf(term) > own && nameOf(type).endsWith('Resp')
    ? [{ type: 'higher-term', from: idOf(from), message: nameOf(type), term: numberOf(term) }]
    : [];
}
