/** The events of one step: what it changes on each node, with the node's answer. */
import type { AnyFact } from '#node';
import { type Frame, type FrameNumber, type History, nodeIn, sentBy } from '#sim';
import { messageLabel } from '../../frame/message-label.ts';
import type { NodeChange } from '../../summary/node-change.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { type Context, hasSlowDisk, hides, stateOf } from './context.ts';
import { atStep, type Detail, type DiagramEvent, hasContent, type LaneState, type Mark, type Tone } from './diagram.ts';
import { logMarks, nextWrites } from './log-marks.ts';
import type { Traffic } from './traffic.ts';

interface Known {
  readonly detail: Detail;
  readonly hidden: readonly string[] | undefined;
  readonly hasWholeText: boolean | undefined;
  readonly retries: History['retries'];
  readonly text: Catalogue;
  /** The events hold in diagrams that end at this step or later. */
  readonly since: FrameNumber;
  readonly events: readonly DiagramEvent[];
}

/** Every step builds the diagram again, so each run keeps the events that it has had lately. */
const KNOWN = new WeakMap<Traffic, Map<FrameNumber, Known>>();
const MAX_KNOWN = 10_000;

/** Returns one event for each node that has changed. A line of a real log can change two. */
export function eventsOf(context: Context, frame: Frame, detail: Detail): readonly DiagramEvent[] {
  const { traffic, text, options, history, to } = context;
  const all = KNOWN.get(traffic) ?? new Map<FrameNumber, Known>();
  const { hidden, hasWholeText } = options;
  const { retries } = history;
  const known = all.get(frame.number);
  const hasSameOptions = known?.detail === detail && known.hidden === hidden && known.hasWholeText === hasWholeText;
  if (hasSameOptions && known.retries === retries && known.text === text && known.since <= to) return known.events;
  const events = findEvents(context, frame, detail);
  // An open question hides an answer only at the last step, and an entry in memory may yet be stored.
  const isFinal =
    frame.number < to && !events.some(({ marks }) => marks.some((mark) => mark.type === 'cell' && mark.cell.state === 'in-memory'));
  const lastWrite = nextWrites(context, nodeIn(frame), frame.number).at(-1) ?? frame.number + 1;
  if (all.size >= MAX_KNOWN) all.clear();
  if (isFinal) KNOWN.set(traffic, all.set(frame.number, { detail, hidden, hasWholeText, retries, text, since: lastWrite, events }));
  return events;
}

function findEvents(context: Context, frame: Frame, detail: Detail): readonly DiagramEvent[] {
  const previous = context.run.frame(frame.number - 1);
  const own = nodeIn(frame);
  const events: DiagramEvent[] = [];
  for (const after of frame.nodes) {
    const before = previous.nodes[after.id - 1] ?? after;
    if (after.id !== own && before === after) continue;
    const change = { frame, before, after };
    const state = changedState(stateOf(context, before), stateOf(context, after));
    const log = logMarks(context, change, detail);
    const isCrash = before.health === 'up' && after.health === 'down' && !after.hasExited;
    const marks: readonly Mark[] = [
      ...(isCrash ? [{ type: 'crash', says: '' } as const] : []),
      ...(after.id === own ? [...answerMarks(context, change), ...diskMarks(context, change, detail)] : []),
      ...log.marks,
      ...(after.id === own ? violationMarks(context, frame, previous) : []),
    ];
    const note = log.note ?? noteOf(context, change, state);
    const event: DiagramEvent = { type: 'event', ...atStep(frame), node: after.id, state, marks, note };
    // Another node can be a new object with the same state.
    if (after.id === own || hasContent(event)) events.push(event);
  }
  return events;
}

function changedState(before: LaneState, after: LaneState): LaneState | undefined {
  return before.role === after.role && before.term === after.term && before.isPaused === after.isPaused ? undefined : after;
}

function noteOf({ text }: Context, { frame: { event }, before, after }: NodeChange, state: LaneState | undefined): DiagramEvent['note'] {
  const hasRestarted = before.health === 'down' && after.health === 'up' && before.incarnation > 0;
  if (hasRestarted) return { text: text.marks.restarted, tone: 'good' };
  const isCampaign = state?.role === 'candidate' || state?.role === 'pre-candidate';
  return isCampaign && event.type === 'timer' ? { text: text.spaceTime.note.timeout, tone: 'plain' } : undefined;
}

/** The answer stands where the node decides, although its reply may wait for the disk. Stored entries need no word. */
function answerMarks(context: Context, { frame, before, after }: NodeChange): readonly Mark[] {
  const { text, options, to } = context;
  const answer = (word: string, tone: Tone): readonly Mark[] => {
    const isSecret = options.isAsking === true && tone === 'bad' && frame.number === to;
    return isSecret ? [] : [{ type: 'word', text: word, tone, answer: text.spaceTime[tone === 'good' ? 'yes' : 'no'], says: word }];
  };
  if (frame.event.type === 'line') {
    const hasVoted = after.vote !== 0 && after.vote !== after.id && (after.vote !== before.vote || after.term !== before.term);
    return hasVoted ? answer(text.marks.votesFor(after.vote), 'good') : [];
  }
  if (frame.event.type !== 'deliver') return [];
  const { type, from } = frame.event.flight.message;
  const has = (name: AnyFact['type']): boolean => frame.facts.some((fact) => fact.type === name);
  const reply = sentBy(frame).find(({ message }) => message.to === from)?.message;
  if (type === 'MsgVote' || type === 'MsgPreVote') {
    if (hides(context, 'votes')) return [];
    if (has('VoteIgnored')) return answer(text.spaceTime.ignored, 'bad');
    const isDecided = has('VoteCast') || has('VoteRejected');
    if (!isDecided && reply?.type !== `${type}Resp`) return [];
    const reject = isDecided ? has('VoteRejected') : reply?.reject === true;
    const hasRival = frame.nodes.some(({ id, state, term }) => id !== from && state === 'StateCandidate' && term === after.term);
    if (type === 'MsgVote' && hasRival && !reject) return answer(text.marks.votesFor(from), 'good');
    return answer(messageLabel({ type: 'MsgVoteResp', reject }, text), reject ? 'bad' : 'good');
  }
  const isRequest = type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap';
  return isRequest && (has('AppendRejected') || reply?.reject) ? answer(text.stage.says.rejected, 'bad') : [];
}

function diskMarks(context: Context, { frame: { event }, after }: NodeChange, detail: Detail): readonly Mark[] {
  const isDrawn = event.type === 'stored' && event.thread === 'append' && (detail === 'all' || hasSlowDisk(context, after));
  return isDrawn ? [{ type: 'disk', says: context.text.spaceTime.says.disk }] : [];
}

/** Only the first violation of each property is marked. */
function violationMarks({ text }: Context, frame: Frame, previous: Frame): readonly Mark[] {
  const violation = frame.violations[previous.violations.length];
  if (violation === undefined || previous.violations.some(({ property }) => property === violation.property)) return [];
  const says = text.spaceTime.violated(text.screen.property[violation.property]);
  return [{ type: 'word', text: says, tone: 'alarm', says }];
}
