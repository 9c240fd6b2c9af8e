/** What a sentence is made from, and the words for things that many sentences share. */
import { decodeRequest } from '#node';
import type { Index, Message, NodeId } from '#raft';
import { assertNever } from '#raft';
import type { Command, Frame, NodeView } from '#sim';
import { entryAt, lastIndexOf } from '#sim';
import { commandText } from '../log/cell-text.ts';
import type { Catalogue, EventText, FirstPageCatalogue } from '../text/catalogue.ts';
import type { EntryRange } from '../text/en/events.ts';

export interface Narration {
  readonly what: string;
  readonly because: string | undefined;
  readonly so: string | undefined;
  /** A consequence that matters more than the event, and so becomes the headline of its step. */
  readonly result?: string | undefined;
  /** The event, worded to follow its `result`. The default is `what`. */
  readonly cause?: string | undefined;
  /** Consequences that the picture shows. Unlike `so`, they are mentioned without More detail too. */
  readonly effect?: string | undefined;
}

export type AnyFact = Frame['facts'][number];
export type FactOf<T extends AnyFact['type']> = Extract<AnyFact, { readonly type: T }>;
export type ClientOp = Extract<Command, { readonly type: 'request' }>['op'];
export type ClientResult = NonNullable<Frame['calls'][number]['result']>;

/** What a sentence is made from: the frame, and the event's node before and after. */
export interface Scene {
  readonly frame: Frame;
  readonly previous: Frame | undefined;
  readonly id: NodeId;
  readonly before: NodeView | undefined;
  readonly after: NodeView | undefined;
  readonly t: EventText;
  readonly text: Catalogue;
}

export function say(what: string, because?: string, so?: string): Narration {
  return { what, because, so };
}

export function factOf<T extends AnyFact['type']>(scene: Scene, type: T): FactOf<T> | undefined {
  return scene.frame.facts.find((fact): fact is FactOf<T> => fact.type === type);
}

/** The flights that this frame's event has sent from `id`. */
export function sentNow(frame: Frame, id: NodeId): Frame['flights'] {
  return frame.flights.filter((flight) => flight.sentIn === frame.number && flight.message.from === id);
}

/** Led the node when it moved its commit index? What it applied in the same event may have ended its leadership since. */
export function committedAsLeader({ before, after }: Scene): boolean {
  return after?.state === 'StateLeader' || (before?.state === 'StateLeader' && before.term === after?.term);
}

/** What the event did to the node's commit index, in words; undefined when it did not move. */
export function commitText(scene: Scene): string | undefined {
  const { before, after, t } = scene;
  if (before === undefined || after === undefined || after.commit <= before.commit) return undefined;
  const from = before.commit + 1;
  const write = writeName(scene, from, after.commit);
  return committedAsLeader(scene)
    ? t.commits(from, after.commit, write)
    : t.learnsCommit(from, after.commit, after.applied >= after.commit, write);
}

/** Letters of a write that a sentence has room for. */
export const MAX_WRITE_LETTERS = 20;

/** Returns a name such as `x=7` if these entries of the node's log are exactly one write. */
export function writeName({ after, text }: Scene, from: Index, to: Index): string | undefined {
  const entry = from === to && after !== undefined ? entryAt(after.log, to) : undefined;
  const op = entry?.type === 'EntryNormal' && entry.data !== undefined ? decodeRequest(entry.data)?.op : undefined;
  return op?.type === 'put' ? commandText(text, op, MAX_WRITE_LETTERS) : undefined;
}

/** Returns the entries that the node has sent in these messages; undefined if the messages differ. */
export function sentRange(scene: Scene, messages: readonly Message[]): EntryRange | undefined {
  const [from = 0, to = 0] = [messages[0]?.entries[0]?.index, messages[0]?.entries.at(-1)?.index];
  const areSame = messages.every(({ entries }) => entries[0]?.index === from && entries.at(-1)?.index === to);
  return areSame ? [from, to, writeName(scene, from, to)] : undefined;
}

/** Returns the subject of a sentence about a leader: "The leader", or its number if another node also claims to lead. */
export function leaderName({ frame, id, t }: Scene): string {
  const isSole = frame.nodes.every((node) => (node.health === 'up' && node.state === 'StateLeader') === (node.id === id));
  return t.leader(id, isSole);
}

/** True if the node runs a program of Figure 2 instead of etcd's core. */
export function isFigure2({ frame }: Scene): boolean {
  return frame.handled !== undefined;
}

/** What was appended to the node's log: first and last index, or undefined. */
export function appended({ before, after }: Scene): { readonly from: Index; readonly to: Index } | undefined {
  if (before === undefined || after === undefined || before.log === after.log) return undefined;
  const from = lastIndexOf(before.log) + 1;
  const to = lastIndexOf(after.log);
  return to >= from ? { from, to } : undefined;
}

export function opText(text: FirstPageCatalogue, op: ClientOp): string {
  const { op: words } = text.screen;
  switch (op.type) {
    case 'put':
      return words.put(op.key, op.value);
    case 'get':
      return words.get(op.key);
    case 'delete':
      return words.delete(op.key);
    case 'cas':
      return words.cas(op.key, op.expect, op.value);
    default:
      return assertNever(op);
  }
}

/** A client's result in words. */
export function resultText(text: Catalogue, op: ClientOp, result: ClientResult): string {
  const words = text.screen.client;
  if (!result.ok) return words.failed[result.reason];
  if (op.type === 'get') return result.value === null ? words.notFound : words.found(result.value);
  return result.value === null ? words.ok : `${words.ok}, ${words.was(result.value)}`;
}
