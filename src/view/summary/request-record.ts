/** A request with all that has become of it so far, and its fate as of any step. */
import type { Frame, FrameNumber } from '#sim';
import {
  type Abandonment,
  type Answer,
  type AtNode,
  type AtStep,
  type Attempt,
  knownAt,
  type ReadWait,
  type Refusal,
  type Repeat,
  type RequestFate,
  type RequestKind,
} from './facts.ts';
import { type EntryContent, hasEntry } from './node-change.ts';

/** One entry of a request. A client that retries can cause several. */
export interface EntryRecord extends EntryContent {
  readonly appended: AtNode;
  committed?: AtNode;
  superseded?: AtStep;
  /** No log and no message has it any more. */
  gone?: AtStep;
}

/** Each fact is set at most once, so the record answers for earlier steps too. */
export interface RequestRecord extends AtNode {
  readonly kind: RequestKind;
  /** A client waits for its response. raftexample's does not, and nor does an operator. */
  readonly hasClient: boolean;
  /** That client asks again if it gets no response. */
  readonly retries: boolean;
  readonly entries: EntryRecord[];
  readonly attempts: Attempt[];
  readonly waits: ReadWait[];
  readonly repeats: Repeat[];
  forgotten?: AtNode;
  committed?: AtNode;
  /** The term of the node in `committed`. */
  committedInTerm?: number;
  answered?: Answer;
  abandoned?: Abandonment;
  refused?: Refusal;
  missed?: AtNode;
  overwritten?: AtNode;
  completed?: AtStep;
}

export function fateAt(record: RequestRecord, { number: to, nodes }: Frame): RequestFate {
  const isKnown = ({ frame }: AtStep): boolean => frame <= to;
  const entries = record.entries.filter(({ appended }) => isKnown(appended));
  const committed = knownAt(record.committed, to);
  const entry = entries.find((each) => knownAt(each.committed, to)) ?? entries.at(-1);
  const answered = knownAt(record.answered, to);
  const abandoned = knownAt(record.abandoned, to);
  const missed = knownAt(record.missed, to);
  const refused = knownAt(record.refused, to);
  const isOpen = committed === undefined || missed !== undefined;
  const isAwaited = record.hasClient && answered === undefined && abandoned === undefined;
  // A request that one node has dropped may succeed at another. A client that retries gets a refusal only if every attempt was dropped.
  const mayBeAccepted = entry !== undefined || (answered === undefined ? record.retries : answered.result.ok);
  return {
    frame: record.frame,
    node: record.node,
    kind: record.kind,
    attempts: record.attempts.filter(isKnown).map((attempt) => ({ ...attempt, refused: knownAt(attempt.refused, to) })),
    waits: record.waits.filter(isKnown),
    forgotten: knownAt(record.forgotten, to),
    repeats: record.repeats.filter(isKnown),
    entryCount: entries.length,
    entry: entry && { index: entry.index, term: entry.term },
    appended: entry?.appended,
    holders: isOpen ? nodes.filter((node) => entries.some((each) => hasEntry(node, each))).map(({ id }) => id) : [],
    committed,
    answered,
    isAwaited,
    isRetrying: isAwaited && record.retries,
    abandoned,
    refused: mayBeAccepted && refused?.reason !== 'impossible' ? undefined : refused,
    superseded: committed === undefined ? latestOfAll(entries, 'superseded', to) : undefined,
    discarded: isOpen ? latestOfAll(entries, 'gone', to) : undefined,
    missed,
    overwritten: knownAt(record.overwritten, to),
    completed: knownAt(record.completed, to),
  };
}

/** Returns the step by which the fact held for every entry; undefined if there is none. */
function latestOfAll(entries: readonly EntryRecord[], fact: 'superseded' | 'gone', to: FrameNumber): AtStep | undefined {
  const frame = Math.max(...entries.map((entry) => entry[fact]?.frame ?? Number.POSITIVE_INFINITY));
  return entries.length > 0 && frame <= to ? { frame } : undefined;
}
