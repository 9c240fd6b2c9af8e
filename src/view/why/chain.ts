/**
 * Explains why an event happened with a chain of causes: the message that caused it, the event that sent that message, and so on. The
 * chain ends at a root, which is a timeout, a client's request, a user's command or a node's start.
 *
 * It builds on happens-before (causality.ts), and chooses among several causes the one that the core was responding to. A finished fsync
 * leads back to the event that changed the written data. A message that was sent after an fsync leads back to the event that created it,
 * and not to other events that were handled meanwhile.
 */
import type { Message, NodeId } from '#raft';
import type { Frame, FrameNumber } from '#sim';
import { entryAt, lastIndexOf, nodeOf } from '#sim';
import type { Causality } from '../frame/causality.ts';
import { causesOf, machineOf } from '../frame/causality.ts';

export type ChainRoot = 'timer' | 'client' | 'person' | 'start';

/** How a cause led to its effect, which is the previous link of the chain or the explained event itself. */
export type Passage =
  /** A message that travelled for `micros`. `act` is the frame of the user's command that decided when it arrived, or 0. */
  | { readonly type: 'message'; readonly message: Message; readonly micros: number; readonly act: FrameNumber }
  /** A disk write on the same node, which finished `micros` after the cause. */
  | { readonly type: 'disk'; readonly micros: number }
  /** A client's call that timed out or was retried. */
  | { readonly type: 'call' }
  /** The transport's report about a snapshot. */
  | { readonly type: 'transport' };

export interface ChainLink {
  readonly frame: FrameNumber;
  readonly passage: Passage;
}

export interface Chain {
  /** The causes, from the nearest to the root. The list is empty if the event is itself a root. */
  readonly links: readonly ChainLink[];
  readonly root: ChainRoot;
}

/** Returns the chain of causes of frame `number`. */
export function causeChain(causality: Causality, frameAt: (number: FrameNumber) => Frame, number: FrameNumber): Chain {
  const walk: Walk = { causality, frameAt };
  const links: ChainLink[] = [];
  let here = number;
  let about: Message | undefined;
  for (;;) {
    const step = causeOf(walk, frameAt(here), about);
    if (step === undefined || step.link.frame >= here) return { links, root: rootOf(frameAt(here)) };
    links.push(step.link);
    here = step.link.frame;
    about = step.about;
  }
}

interface Walk {
  readonly causality: Causality;
  readonly frameAt: (number: FrameNumber) => Frame;
}

interface CauseStep {
  readonly link: ChainLink;
  /** The message of the cause that the chain came through, since one event can send several. */
  readonly about: Message | undefined;
}

function rootOf({ event }: Frame): ChainRoot {
  if (event.type === 'timer') return 'timer';
  if (event.type !== 'command') return 'start';
  return event.command.type === 'request' ? 'client' : 'person';
}

/** Returns the cause of the frame's event or, if `about` is given, of its sending that message. Returns undefined for a root. */
function causeOf(walk: Walk, frame: Frame, about: Message | undefined): CauseStep | undefined {
  const { event } = frame;
  const causes = causesOf(walk.causality, frame.number);
  switch (event.type) {
    case 'deliver': {
      const sent = causes.find((cause) => cause.kind === 'message');
      if (sent === undefined) return undefined;
      const { message } = event.flight;
      const act = causes.find((cause) => cause.kind === 'act')?.frame ?? 0;
      const micros = frame.time - walk.frameAt(sent.frame).time;
      return { link: { frame: sent.frame, passage: { type: 'message', message, micros, act } }, about: message };
    }
    case 'stored': {
      const asked = about === undefined ? writtenIn(walk, frame) : (createdIn(walk, frame, about) ?? writtenIn(walk, frame));
      if (asked === undefined) return undefined;
      return { link: { frame: asked, passage: { type: 'disk', micros: frame.time - walk.frameAt(asked).time } }, about: undefined };
    }
    case 'call-timeout':
    case 'retry':
      return otherCause(causes.find((cause) => cause.kind === 'call')?.frame, { type: 'call' });
    case 'feedback':
      return otherCause(causes.find((cause) => cause.kind === 'transport')?.frame, { type: 'transport' });
    default:
      return undefined;
  }
}

function otherCause(frame: FrameNumber | undefined, passage: Passage): CauseStep | undefined {
  return frame === undefined ? undefined : { link: { frame, passage }, about: undefined };
}

/** Yields `frame` and then the earlier frames of the same node, newest first, back to the node's last start. */
function* backwards({ causality, frameAt }: Walk, frame: Frame): Generator<Frame> {
  const machine = machineOf(frame);
  const incarnation = nodeOf(frame.nodes, machine)?.incarnation;
  for (let here: Frame | undefined = frame; here !== undefined;) {
    if (nodeOf(here.nodes, machine)?.incarnation !== incarnation) return;
    yield here;
    const earlier = previousOn(causality, here.number, machine, frameAt);
    here = earlier === undefined ? undefined : frameAt(earlier);
  }
}

/** Returns the frame of the node's previous event, which is the latest of the frame's causes on that node. */
function previousOn(causality: Causality, number: FrameNumber, machine: NodeId, frameAt: Walk['frameAt']): FrameNumber | undefined {
  const own = causesOf(causality, number).filter((cause) => machineOf(frameAt(cause.frame)) === machine);
  return own.length === 0 ? undefined : Math.max(...own.map((cause) => cause.frame));
}

/** Returns the frame that changed the log, term or vote that the fsync ending in `frame` has made durable. */
function writtenIn(walk: Walk, frame: Frame): FrameNumber | undefined {
  const begun = causesOf(walk.causality, frame.number).find((cause) => cause.kind === 'flush')?.frame;
  if (begun === undefined) return previousOn(walk.causality, frame.number, machineOf(frame), walk.frameAt);
  for (const each of backwards(walk, walk.frameAt(begun))) if (changesDisk(walk, each)) return each.number;
  return begun;
}

function changesDisk({ frameAt }: Walk, frame: Frame): boolean {
  const machine = machineOf(frame);
  const after = nodeOf(frame.nodes, machine);
  const before = frame.number === 0 ? undefined : nodeOf(frameAt(frame.number - 1).nodes, machine);
  if (before === undefined || after === undefined) return true;
  return before.log !== after.log || before.term !== after.term || before.vote !== after.vote || before.incarnation !== after.incarnation;
}

/** Returns true if `answer` is a reply to `request`. Appends and snapshots are matched by their log index. */
function isReplyTo(answer: Message, request: Message): boolean {
  if (request.from !== answer.to) return false;
  switch (answer.type) {
    case 'MsgVoteResp':
      return request.type === 'MsgVote';
    case 'MsgPreVoteResp':
      return request.type === 'MsgPreVote';
    case 'MsgHeartbeatResp':
      return request.type === 'MsgHeartbeat';
    case 'MsgReadIndexResp':
      return request.type === 'MsgReadIndex';
    case 'MsgAppResp':
      if (request.type === 'MsgApp') return request.index + (answer.reject ? 0 : request.entries.length) === answer.index;
      return request.type === 'MsgSnap' && request.snapshot?.metadata.index === answer.index;
    default:
      return false;
  }
}

/** Returns the earlier frame in which the node created `message`, which it sent only in `frame`, after an fsync. */
function createdIn(walk: Walk, frame: Frame, message: Message): FrameNumber | undefined {
  const wanted = originTest(walk, message);
  if (wanted === undefined) return undefined;
  let found: FrameNumber | undefined;
  let writes = 0;
  for (const each of backwards(walk, frame)) {
    if (each.event.type === 'stored') writes += 1;
    if (each.number === frame.number || !wanted(each)) continue;
    found ??= each.number;
    // If several appends end at the acknowledged index, prefer the one that carried entries.
    if (each.event.type !== 'deliver' || message.type !== 'MsgAppResp' || message.reject) return found;
    if (each.event.flight.message.entries.length > 0 && writes <= WRITES_WAITED) return each.number;
    if (writes > WRITES_WAITED) return found;
  }
  return found;
}

/**
 * The maximum number of finished writes to look back over for a reply's request: the one in progress when the request arrived, the
 * request's own, and that of the frame which sends the reply.
 */
const WRITES_WAITED = 3;

/** Returns a test for the frames that can have created `message`, or undefined if its origin cannot be recognized. */
function originTest(walk: Walk, message: Message): ((frame: Frame) => boolean) | undefined {
  if (message.type.endsWith('Resp')) return ({ event }) => event.type === 'deliver' && isReplyTo(message, event.flight.message);
  if (message.type === 'MsgVote') return ({ facts }) => facts.some((fact) => fact.type === 'BecameCandidate');
  if (message.type === 'MsgPreVote') return ({ facts }) => facts.some((fact) => fact.type === 'BecamePreCandidate');
  if (message.type === 'MsgHeartbeat') return ({ event }) => event.type === 'timer';
  const last = message.entries.at(-1);
  return message.type === 'MsgApp' && last !== undefined ? appends(walk, message.from, last.index, last.term) : undefined;
}

/** Returns a test for whether a frame added this entry to the node's log. */
function appends({ frameAt }: Walk, node: NodeId, index: number, term: number): (frame: Frame) => boolean {
  const has = (frame: Frame) => {
    const log = nodeOf(frame.nodes, node)?.log;
    return log !== undefined && lastIndexOf(log) >= index && (entryAt(log, index)?.term ?? term) === term;
  };
  return (frame) => has(frame) && (frame.number === 0 || !has(frameAt(frame.number - 1)));
}

/** At most this many rows are shown at once. */
export const CHAIN_ROWS = 5;

type ChainRow =
  | { readonly type: 'link'; readonly link: ChainLink; readonly root: boolean }
  /** The links in the middle of the chain that are hidden. */
  | { readonly type: 'fold'; readonly links: readonly ChainLink[] };

/** Folds a chain to at most `CHAIN_ROWS` rows. The nearest causes and the root stay visible, and the middle becomes one expandable row. */
export function foldChain({ links }: Chain): readonly ChainRow[] {
  const row = (link: ChainLink, i: number): ChainRow => ({ type: 'link', link, root: i === links.length - 1 });
  if (links.length <= CHAIN_ROWS) return links.map(row);
  const head = CHAIN_ROWS - 3;
  const tail = links.length - 2;
  const rows = links.map(row);
  return [...rows.slice(0, head), { type: 'fold', links: links.slice(head, tail) }, ...rows.slice(tail)];
}
