/**
 * Describes nodes and messages as text, with the node IDs renamed. The search treats two of them as equal if their texts are equal.
 *
 * A node's text includes every field of its objects, even a private one, unless `LEFT_OUT` names it. A new field thus distinguishes states
 * until it is listed there. The sets below name fields as strings, so they must follow when a field is renamed.
 */
import { decodeRequest, type NodeOutput } from '#node';
import { assert, type Entry, type Message } from '#raft';
import type { Renaming } from './fingerprints.ts';

/**
 * The fields that do not distinguish states. Row by row, they are back references and constants; outputs, IDs of disk work and waiting
 * calls; derived values; and timers, which never run in this search.
 */
const LEFT_OUT = new Set([
  ...['member', 'config', 'rules', 'async', 'allowUnstable', 'metadata', 'segmentBytes'],
  ...['viewer', 'out', 'changes', 'reset', 'waitingCalls', 'flushes', 'nextFlushId', 'nextBatchId'],
  ...['byId', 'incoming', 'outgoing', 'incomingMatches', 'outgoingMatches'],
  ...['electionElapsed', 'heartbeatElapsed', 'randomizedElectionTimeout'],
  // The bytes on the disk are represented by the state that a restart would recover from them.
  ...['disk', 'writer', 'held', 'sequence', 'temporary', 'marks', 'unsyncedOps', 'unsyncedBytes'],
]);

/** The fields that hold a node ID. */
const MEMBER = new Set(['id', 'vote', 'lead', 'leadTransferee', 'toldLead', 'toldVote']);
/** The fields that hold a list of node IDs, or of one object for each node, whose order does not matter. */
const MEMBERS = new Set(['voters', 'votersOutgoing', 'learners', 'learnersNext', 'voterIds', 'peers']);
/** The fields that hold a map whose keys are node IDs. */
const BY_MEMBER = new Set(['votes', 'sessions', 'acks']);

/** Describes a node's process, and the state that a crash would leave on its disk. */
export function machineText(process: unknown, { durable, log }: NodeOutput['node'], renaming: Renaming): string {
  return `${textOf('', process, renaming)} ${textOf('', { durable, log }, renaming)}`;
}

export function messageText(message: Message, renaming: Renaming): string {
  // The search never compacts a log.
  assert(message.snapshot === undefined, 'no snapshot is sent');
  const { type, from, to, term, logTerm, index, commit, vote, reject, rejectHint, context, entries } = message;
  const header = `${type} ${renaming[from]} ${renaming[to]} ${renaming[vote]}`;
  return `${header} ${term} ${logTerm} ${index} ${commit} ${reject} ${rejectHint} ${context ?? ''} ${entriesText(entries, renaming)}`;
}

export function entriesText(entries: readonly Entry[], renaming: Renaming): string {
  return entries.map((entry) => `${entry.index} ${entry.term} ${entry.type} ${dataText(entry.data, renaming)}`).join();
}

function dataText(data: Uint8Array | undefined, renaming: Renaming): string {
  const request = data && decodeRequest(data);
  if (request === undefined) return `${data ?? ''}`;
  const { call, client, seq, op } = request;
  return `${call} ${renaming[client]} ${seq} ${Object.values(op).join(' ')}`;
}

function textOf(name: string, value: unknown, renaming: Renaming): string {
  if (value === null || typeof value !== 'object') return typeof value === 'number' && MEMBER.has(name) ? `${renaming[value]}` : `${value}`;
  if (value instanceof Uint8Array) return dataText(value, renaming);
  if (value instanceof Map) return mapText(name, value, renaming);
  if (value instanceof Set) return `${[...value].sort()}`;
  if (Array.isArray(value)) return listText(name, value, renaming);
  if ('rejectHint' in value) return messageText(value as Message, renaming);
  if (isRing(value)) return `${value.bytes} ${ringOf(value)}`;
  let text = '{';
  for (const [key, field] of Object.entries(value)) {
    if (LEFT_OUT.has(key) || typeof field === 'function') continue;
    text += `${key}:${textOf(key, field, renaming)} `;
  }
  return `${text}}`;
}

function mapText(name: string, map: ReadonlyMap<unknown, unknown>, renaming: Renaming): string {
  const rows = [...map].map(([key, field]) => `${BY_MEMBER.has(name) ? renaming[key as number] : key}:${textOf('', field, renaming)}`);
  return rows.sort().join();
}

function listText(name: string, list: readonly unknown[], renaming: Renaming): string {
  if (!MEMBERS.has(name)) return list.map((each) => textOf('', each, renaming)).join();
  return list
    .map((each) => (typeof each === 'number' ? `${renaming[each]}` : textOf('', each, renaming)))
    .sort()
    .join();
}

/** The ring buffer of a leader's in-flight messages. Only its current items matter, and not where they begin in the buffer. */
interface Ring {
  readonly count: number;
  readonly bytes: number;
  readonly start: number;
  readonly indexes: readonly number[];
  readonly sizes: readonly number[];
}

function isRing(value: object): value is Ring {
  return 'indexes' in value && 'sizes' in value && 'start' in value;
}

function ringOf({ count, start, indexes, sizes }: Ring): string {
  const { length } = indexes;
  return Array.from({ length: count }, (_, i) => `${indexes[(start + i) % length]} ${sizes[(start + i) % length]}`).join();
}
