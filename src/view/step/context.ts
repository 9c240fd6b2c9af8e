/** The event that a topic describes, and the phrases that several topics share. */

import type { Index, Message, NodeId } from '#raft';
import type { ChangeId, ClusterSetup, Command, Frame, MomentType, NodeView } from '#sim';
import { type ClientCall, lastIndexOf, nodeIn, nodeOf } from '#sim';
import type { AnyFact, FactOf } from '../frame/fact-types.ts';
import type { Catalogue, EventText } from '../text/catalogue.ts';
import type { EntryRange } from '../text/en/events.ts';
import { narratedChanges, textUnderRules } from './changed-rules.ts';
import { committedText, rangeName } from './entry-names.ts';

/** The parts from which a step's headline and reason are composed: the event, its cause, and its further effects. */
export interface Clauses {
  readonly what: string;
  readonly because: string | undefined;
  readonly so: string | undefined;
  /** A consequence that matters more than the event, and so becomes the headline of its step. */
  readonly result?: string | undefined;
  /** The event, worded to follow its `result`. The default is `what`. */
  readonly cause?: string | undefined;
  /** Consequences that the picture shows. Unlike `so`, they are mentioned without More detail too. */
  readonly effect?: string | undefined;
  /** Side effects that only More detail mentions, such as a reset timer. */
  readonly details?: string | undefined;
  /** Results that end every reason: a new configuration, a client's response, a violation. */
  readonly outcomes?: string | undefined;
  /** Playback's headlines, where the step's own is too long or leaves the subject of a moment to its reason. */
  readonly briefs?: Partial<Record<MomentType, string | undefined>> | undefined;
}

/** One event, with its node before and after it. */
export interface RunEvent {
  readonly frame: Frame;
  readonly previous: Frame | undefined;
  readonly id: NodeId;
  readonly before: NodeView | undefined;
  readonly after: NodeView | undefined;
  readonly message: Message | undefined;
  readonly command: Command | undefined;
}

export interface Context extends RunEvent {
  readonly t: EventText;
  readonly text: Catalogue;
  /** The prepared change of the paper's algorithm, or those that equal the broken rules. */
  readonly changes: readonly ChangeId[];
  /** Without it, no sentence compares a value with the cluster's own. */
  readonly setup?: ClusterSetup | undefined;
}

export function runEventOf(frame: Frame, previous: Frame | undefined): RunEvent {
  const { event } = frame;
  const id = nodeIn(frame);
  const message = event.type === 'deliver' ? event.flight.message : undefined;
  const command = event.type === 'command' ? event.command : undefined;
  return { frame, previous, id, before: nodeOf(previous?.nodes, id), after: nodeOf(frame.nodes, id), message, command };
}

export function contextOf(frame: Frame, previous: Frame | undefined, catalogue: Catalogue, setup?: ClusterSetup): Context {
  const text = textUnderRules(catalogue, frame, setup);
  return { ...runEventOf(frame, previous), t: text.events, text, changes: narratedChanges(frame, setup), setup };
}

/** Returns the clients' calls that got their responses in this event. */
export function answeredCalls({ frame, previous }: RunEvent): readonly ClientCall[] {
  if (previous === undefined || previous.calls === frame.calls) return [];
  const wasAnswered = (call: number): boolean => previous.calls.some((each) => each.call === call && each.status === 'answered');
  return frame.calls.filter(({ call, status }) => status === 'answered' && !wasAnswered(call));
}

export function say(what: string, because?: string, so?: string): Clauses {
  return { what, because, so };
}

export function factOf<T extends AnyFact['type']>(context: Pick<RunEvent, 'frame'>, type: T): FactOf<T> | undefined {
  return context.frame.facts.find((fact): fact is FactOf<T> => fact.type === type);
}

/** The flights that this frame's event has sent from `id`. */
export function sentNow(frame: Frame, id: NodeId): Frame['flights'] {
  return frame.flights.filter((flight) => flight.sentIn === frame.number && flight.message.from === id);
}

/** Led the node when it moved its commit index? What it applied in the same event may have ended its leadership since. */
export function committedAsLeader({ before, after }: RunEvent): boolean {
  return after?.state === 'StateLeader' || (before?.state === 'StateLeader' && before.term === after?.term);
}

/** Describes the change of the node's commit index; undefined when it did not move. */
export function commitText(context: Context): string | undefined {
  const { before, after, t } = context;
  if (before === undefined || after === undefined || after.commit <= before.commit) return undefined;
  const from = before.commit + 1;
  if (committedAsLeader(context)) return committedText(context.frame, after, from, after.commit, context.text);
  return t.learnsCommit(from, after.commit, after.applied >= after.commit, entriesName(context, from, after.commit));
}

/** Returns a name such as `x=7` for these entries of the node's log; undefined if only their indexes can name them. */
export function entriesName({ after, text }: Context, from: Index, to: Index): string | undefined {
  return after && rangeName(after, from, to, text);
}

/** Returns the entries that the node has sent in these messages; undefined if the messages differ. */
export function sentRange(context: Context, messages: readonly Message[]): EntryRange | undefined {
  const [from = 0, to = 0] = [messages[0]?.entries[0]?.index, messages[0]?.entries.at(-1)?.index];
  const areSame = messages.every(({ entries }) => entries[0]?.index === from && entries.at(-1)?.index === to);
  return areSame ? [from, to, entriesName(context, from, to)] : undefined;
}

/** Returns the subject of a sentence about a leader: "The leader", or its number if another node also claims to lead. */
export function leaderName({ frame, id, t }: Context): string {
  const isSole = frame.nodes.every((node) => (node.health === 'up' && node.state === 'StateLeader') === (node.id === id));
  return t.leader(id, isSole);
}

/** True if the node runs a program of Figure 2 instead of etcd's core. */
export function isFigure2({ frame }: RunEvent): boolean {
  return frame.handled !== undefined;
}

/** Returns the first and the last index that the node has appended, or undefined. */
export function appended({ before, after }: Context): { readonly from: Index; readonly to: Index } | undefined {
  if (before === undefined || after === undefined || before.log === after.log) return undefined;
  const from = lastIndexOf(before.log) + 1;
  const to = lastIndexOf(after.log);
  return to >= from ? { from, to } : undefined;
}

/** Sentences, one after the other; undefined when there is none. */
export function sentences({ text }: Pick<Context, 'text'>, ...parts: readonly (string | undefined)[]): string | undefined {
  const told = parts.filter((part) => part !== undefined);
  return told.length === 0 ? undefined : text.screen.sentences(told);
}

export function withOutcomes(context: Context, clauses: Clauses, ...outcomes: readonly (string | undefined)[]): Clauses {
  if (outcomes.every((outcome) => outcome === undefined)) return clauses;
  return { ...clauses, outcomes: sentences(context, clauses.outcomes, ...outcomes) };
}

export function withBrief(clauses: Clauses, type: MomentType, brief: string | undefined): Clauses {
  return brief === undefined ? clauses : { ...clauses, briefs: { ...clauses.briefs, [type]: brief } };
}
