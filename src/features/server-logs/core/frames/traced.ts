/**
 * Builds steps from Raft's state tracing, which records a node's state and its messages at each event. The contents of entries, timers and
 * pre-votes are not traced.
 */
import type { Message, NodeId } from '#raft';
import type { FrameEvent, NodeView } from '#sim';
import { type MemberId, placeOf } from '../facts.ts';
import type { TracedLine, TracedMessage } from '../read/trace.ts';
import { type ObservedRun, shownMembers } from '../run.ts';
import { MILLISECOND, SECOND } from '../time.ts';
import { processStepsOf } from './processes.ts';
import { inCausalOrder, type LogStep, type ObservedMessage, observedMessage, STATES, type StepDescription } from './step.ts';
import { groupTraceLines, type TraceGroup } from './trace-groups.ts';
import { TracedLogs } from './traced-logs.ts';

/** How long a lost message stays visible. A trace does not say when it was lost. */
const LOST_VISIBLE_FOR = 200 * MILLISECOND;

export function stepsOfTrace(run: ObservedRun): readonly LogStep[] {
  const shown = shownMembers(run);
  const builder = new TraceStepBuilder(run);
  const lifetimes = shown.map((member, i) => processStepsOf(run, member, i + 1));
  // A start within the trace has its own InitState line, so only processes that were already running need a step.
  const starts = lifetimes.map((own) => own.filter(({ says }) => says.what === 'begin'));
  const ends = lifetimes.map((own) => own.filter(({ says }) => says.what !== 'begin' && says.what !== 'started'));
  return inCausalOrder([...starts, groupTraceLines(builder.lines).flatMap((group) => builder.stepOf(group) ?? []), ...ends]);
}

class TraceStepBuilder {
  readonly lines: readonly TracedLine[];
  readonly #run: ObservedRun;
  readonly #nodeIds: ReadonlyMap<MemberId, NodeId>;
  readonly #logs = new TracedLogs();
  /** Each node's state after its latest group of lines. */
  readonly #lastStates = new Map<NodeId, TracedLine['state']>();
  /** Maps the line that sends a message to the line that receives it. */
  readonly #arrivals: ReadonlyMap<TracedLine, TracedLine>;
  /** The messages sent so far, keyed by the line that receives them. */
  readonly #incoming = new Map<TracedLine, ObservedMessage>();
  readonly #endTime: number;

  constructor(run: ObservedRun) {
    this.#run = run;
    this.#nodeIds = new Map(shownMembers(run).flatMap(({ ids }, i) => ids.map((id) => [id, i + 1])));
    this.lines = run.traced;
    this.#arrivals = arrivalsOf(this.lines);
    this.#endTime = this.lines.reduce((latest, { at }) => Math.max(latest, at), 0);
  }

  /** Returns the step for a group, or undefined if it has no visible effect. Groups must be passed in order. */
  stepOf(group: TraceGroup): LogStep | undefined {
    const [head] = group;
    const node = this.#node(head.by);
    const { state } = group.at(-1) ?? head;
    const before = this.#lastStates.get(node);
    const log = this.#logAfter(node, group);
    const sends = group.flatMap((line) => this.#messageSentBy(line) ?? []);
    const ends = this.#incoming.get(head);
    const says = [...this.#describeCause(group, before?.last ?? 0), ...this.#describeOutcome(head.by, before, state)];
    const isSame = before !== undefined && isEqual(before, state);
    this.#lastStates.set(node, state);
    const [first, ...then] = says;
    if (node === 0 || first === undefined || (isSame && sends.length === 0 && head.message === undefined)) return undefined;
    const change = (view: NodeView) => ({ ...this.#view(view, group), log, stable: state.last });
    const event = eventOf(node, group, before === undefined);
    return { at: head.at, node, line: placeOf(head), says: first, then, event, change, sends, ends };
  }

  #node(id: MemberId): NodeId {
    return this.#nodeIds.get(id) ?? 0;
  }

  #label(id: MemberId): string {
    return this.#run.members.of(id)?.label ?? id;
  }

  #logAfter(node: NodeId, group: TraceGroup): NodeView['log'] {
    const [head] = group;
    const { role, term, last } = (group.at(-1) ?? head).state;
    const logs = this.#logs;
    for (const { message } of group)
      if (message?.type === 'MsgVote' && message.from === head.by) logs.noteTerm(node, message.index, message.logTerm);
    const { message } = head;
    const isRefused = group.some((line) => line !== head && line.message?.reject === true);
    if (role === 'leader') logs.noteLeader(node, term, last);
    else if (message !== undefined && (message.type === 'MsgApp' || message.type === 'MsgSnap') && !isRefused)
      logs.noteReceived(node, message, last);
    logs.resize(node, last);
    return logs.of(node);
  }

  /** Returns the message that the line sends to another traced node, if there is one. */
  #messageSentBy(line: TracedLine): ObservedMessage | undefined {
    const { message, by, at } = line;
    if (message === undefined || message.from !== by || message.to === by) return undefined;
    const to = this.#run.members.of(message.to);
    // Without the receiver's trace, it is unknown whether the message arrived.
    if (to === undefined || to.files.length === 0) return undefined;
    const arrival = this.#arrivals.get(line);
    // A message that is sent just before the trace ends is still in flight, not lost.
    const arrivedAt = arrival?.at ?? (at > this.#endTime - LOST_VISIBLE_FOR ? this.#endTime + SECOND : undefined);
    const observed = observedMessage(message.type, this.#fields(message), { sentAt: at, arrivedAt, seenFor: LOST_VISIBLE_FOR });
    if (arrival !== undefined) this.#incoming.set(arrival, observed);
    return observed;
  }

  #fields({ type, from, to, entries, ...fields }: TracedMessage): Partial<Message> {
    const sender = this.#node(from);
    const ends = { ...fields, from: sender, to: this.#node(to) };
    if (type === 'MsgApp') return { ...ends, entries: this.#logs.entriesForMessage(sender, fields.index + 1, entries) };
    if (type !== 'MsgSnap') return ends;
    const confState = { voters: [], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };
    return { ...ends, snapshot: { data: undefined, metadata: { confState, index: entries, term: 0 } } };
  }

  #view({ incarnation, conf, votes, lead, term: known }: NodeView, group: TraceGroup): Partial<NodeView> {
    const [head] = group;
    const { state } = group.at(-1) ?? head;
    const { role, term, vote, commit, voters, outgoing } = state;
    const { message } = head;
    const nodes = (ids: readonly MemberId[]) => ids.flatMap((id) => this.#node(id) || []).sort((a, b) => a - b);
    const isHeard = message?.type === 'MsgVoteResp' && message.to === head.by && message.term === term;
    const from = this.#node(message?.from ?? '');
    const counted = isHeard ? [...votes.filter(({ id }) => id !== from), { id: from, granted: !message.reject }] : votes;
    const isLed = message !== undefined && LEADER_MESSAGES.has(message.type) && message.to === head.by && message.term === term;
    const own = role === 'leader' ? this.#node(head.by) : role === 'follower' && term === known ? lead : 0;
    return {
      health: 'up',
      incarnation: head.name === 'InitState' ? incarnation + 1 : Math.max(1, incarnation),
      state: STATES[role],
      term,
      vote: this.#node(vote),
      commit,
      lead: isLed ? from : own,
      votes: role === 'follower' ? [] : head.name === 'BecomeCandidate' ? [] : counted,
      conf: { ...conf, voters: nodes(voters), votersOutgoing: nodes(outgoing) },
    };
  }

  /** Describes the trigger of a group, given the node's last index before the group. */
  #describeCause([head, ...others]: TraceGroup, before: number): readonly StepDescription[] {
    const { name, by, message, state } = head;
    const last = (others.at(-1) ?? head).state.last;
    const say = (what: StepDescription['what'], more: Partial<StepDescription> = {}): readonly StepDescription[] => [
      { what, who: this.#label(by), other: '', term: state.term, ...more },
    ];
    if (name === 'InitState') return say('started');
    if (name === 'ApplyConfChange') return say('members');
    if (name === 'ChangeConf') return say('change', { first: last, last });
    if (name === 'Replicate') return say('proposed', { first: before + 1, last });
    if (message === undefined) return [];
    if (message.from === by && message.to !== by) return say(SENDS[message.type] ?? 'sends', { other: this.#label(message.to) });
    const answer = others.find((line) => line.message?.to === message.from)?.message;
    const about = { other: this.#label(message.from), term: message.term };
    switch (message.type) {
      case 'MsgVote':
        return say(answer === undefined ? 'vote-request' : answer.reject ? 'rejected' : 'cast', about);
      case 'MsgVoteResp':
        return say(message.reject ? 'denied' : 'granted', about);
      case 'MsgApp': {
        if (answer?.reject === true) return say('refuses', { ...about, last: message.index });
        const { index, entries } = message;
        return entries === 0 ? say('no-entries', about) : say('entries', { ...about, first: index + 1, last: index + entries });
      }
      case 'MsgAppResp':
        if (message.from === by) return say('saved', { last: message.index });
        return say(message.reject ? 'no-match' : 'matches', { ...about, last: message.index });
      case 'MsgHeartbeat':
        return say('heartbeat', about);
      case 'MsgHeartbeatResp':
        return say('alive', about);
      case 'MsgSnap':
        return say('restored', about);
      default:
        return [];
    }
  }

  /** Describes the node's new role or term, and its new commit index. */
  #describeOutcome(
    by: MemberId,
    before: TracedLine['state'] | undefined,
    { role, term, commit }: TracedLine['state'],
  ): readonly StepDescription[] {
    const says = { who: this.#label(by), other: '', term };
    const isNew = before?.role !== role || before.term !== term;
    return [
      ...(isNew ? [{ ...says, what: role }] : []),
      ...(commit > (before?.commit ?? 0) ? [{ ...says, what: 'committed' as const, last: commit }] : []),
    ];
  }
}

const SENDS: Partial<Record<Message['type'], StepDescription['what']>> = { MsgHeartbeat: 'heartbeats', MsgApp: 'appends' };
const LEADER_MESSAGES = new Set(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);

function isEqual(a: TracedLine['state'], b: TracedLine['state']): boolean {
  const lists = ({ voters, outgoing }: TracedLine['state']) => `${voters} ${outgoing}`;
  return a.role === b.role && a.term === b.term && a.vote === b.vote && a.commit === b.commit && a.last === b.last && lists(a) === lists(b);
}

function eventOf(node: NodeId, [{ name, message, by }]: TraceGroup, isFirst: boolean): FrameEvent | undefined {
  if (name === 'InitState')
    return isFirst ? { type: 'boot', node } : { type: 'command', node, command: { type: 'restart', node }, note: undefined };
  const isTimer = name === 'BecomeCandidate' || (message?.type === 'MsgHeartbeat' && message.from === by);
  return isTimer ? { type: 'timer', node } : undefined;
}

/** Pairs each line that sends a message with the line that receives it. */
function arrivalsOf(lines: readonly TracedLine[]): ReadonlyMap<TracedLine, TracedLine> {
  const inFlight = new Map<string, readonly TracedLine[]>();
  const arrivals = new Map<TracedLine, TracedLine>();
  let averageLatency = Number.POSITIVE_INFINITY;
  for (const line of lines) {
    const { message, by, at } = line;
    if (message === undefined || message.from === message.to) continue;
    const key = JSON.stringify(message);
    const equal = inFlight.get(key) ?? [];
    if (message.from === by) {
      inFlight.set(key, [...equal.slice(-MOST_EQUAL), line]);
      continue;
    }
    // Heartbeats are identical, so match the oldest one that is not long overdue. Older ones count as lost.
    const place = equal.findIndex((sent, i) => i === equal.length - 1 || at - sent.at <= MUCH_LONGER * averageLatency);
    const sent = equal[place];
    if (sent === undefined) continue;
    arrivals.set(sent, line);
    inFlight.set(key, equal.slice(place + 1));
    if (equal.length === 1) averageLatency = Number.isFinite(averageLatency) ? (7 * averageLatency + at - sent.at) / 8 : at - sent.at;
  }
  return arrivals;
}

/** The most earlier copies of a message that wait for a matching arrival. */
const MOST_EQUAL = 100;
/** A message is overdue after this multiple of the average latency. */
const MUCH_LONGER = 5;
