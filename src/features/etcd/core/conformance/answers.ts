/** Answers as the lines of a story. */
import type { Answer, CallType } from '../api/calls.ts';
import { isError } from '../api/errors.ts';
import type { DeleteRangeResponse, KeyValue, RangeResponse, ResponseOp, TxnResponse } from '../api/responses.ts';
import { compareBytes } from '../bytes.ts';
import type { WatchResponse } from '../server/watches.ts';
import { printWord } from './words.ts';

type Printer<T extends CallType> = (answer: Exclude<Answer<T>, { code: unknown }>) => readonly string[];

/** What stands behind the revision, and the lines below. */
const PRINTERS: { readonly [T in CallType]?: Printer<T> } = {
  put: ({ prevKv }) => ['', ...previous(prevKv)],
  range: rangeLines,
  deleteRange: deletionLines,
  txn: txnLines,
  leaseGrant: ({ id, ttl }) => [` id ${id} ttl ${ttl}`],
  leaseKeepAlive: ({ id, ttl }) => [` id ${id} ttl ${ttl}`],
  leaseTimeToLive: ({ id, ttl, grantedTtl, keys }) => {
    const attached = keys.length > 0 ? ` keys ${keys.map(printWord).sort(compareBytes).join(' ')}` : '';
    return [` id ${id} ${ttl < 0 ? `ttl ${ttl}` : `granted ${grantedTtl}`}${attached}`];
  },
  leaseLeases: ({ leases }) => [` leases ${[...leases].sort((a, b) => (a < b ? -1 : 1)).join(' ') || 'none'}`],
  alarm: ({ alarms }) => [
    ` alarms ${
      alarms
        .map(({ alarm }) => alarm)
        .sort()
        .reverse()
        .join(' ') || 'none'
    }`,
  ],
  hashKv: ({ hash, compactRevision }) => [` hash ${hash} compacted ${compactRevision}`],
  lock: ({ key }) => [` key ${printWord(key)}`],
  campaign: ({ leader: { key, revision, lease } }) => [` key ${printWord(key)} created ${revision} lease ${lease}`],
  leader: ({ kv }) => ['', keyValueLine(kv)],
};

export function answerLines<T extends CallType>(type: T, answer: Answer<T>): readonly string[] {
  if (isError(answer)) return [`error ${answer.code}: ${answer.text}`];
  const print = PRINTERS[type] as Printer<T> | undefined;
  const [first = '', ...rest] = print?.(answer as Parameters<Printer<T>>[0]) ?? [];
  const revision = 'header' in answer ? (answer.header as { readonly revision: number }).revision : 0;
  return [`rev ${revision}${first}`, ...rest];
}

/** `KEY=VALUE c2 m3 v2 l7`: created, modified, version, lease; what is zero is left out. */
function keyValueLine({ key, value, createRevision, modRevision, version, lease }: KeyValue): string {
  const marks = [['c', createRevision] as const, ['m', modRevision] as const, ['v', version] as const, ['l', lease] as const];
  const shown = marks.filter(([, number]) => Number(number) !== 0).map(([mark, number]) => ` ${mark}${number}`);
  return `${printWord(key)}=${value && printWord(value)}${shown.join('')}`;
}

function previous(kv: KeyValue | undefined): readonly string[] {
  return kv === undefined ? [] : [`prev ${keyValueLine(kv)}`];
}

function rangeLines({ count, more, kvs }: RangeResponse): readonly string[] {
  return [` count ${count}${more ? ' more' : ''}`, ...kvs.map(keyValueLine)];
}

function deletionLines({ deleted, prevKvs }: DeleteRangeResponse): readonly string[] {
  return [` deleted ${deleted}`, ...prevKvs.flatMap(previous)];
}

function txnLines({ succeeded, responses }: TxnResponse): readonly string[] {
  return [succeeded ? ' succeeded' : ' failed', ...responses.flatMap(operationLines)];
}

function operationLines({ range, put, deleteRange, txn }: ResponseOp): readonly string[] {
  if (range) return indentRest(`range rev ${range.header.revision}`, rangeLines(range));
  if (put) return indentRest(`put rev ${put.header.revision}`, ['', ...previous(put.prevKv)]);
  if (deleteRange) return indentRest(`delete rev ${deleteRange.header.revision}`, deletionLines(deleteRange));
  return txn ? indentRest(`txn rev ${txn.header.revision}`, txnLines(txn)) : ['nothing'];
}

function indentRest(head: string, [first = '', ...rest]: readonly string[]): readonly string[] {
  return [head + first, ...rest.map((line) => `  ${line}`)];
}

export function watchLines(response: WatchResponse): readonly string[] {
  const { watchId, revision, created, canceled, fragment, compactRevision, cancelReason, events } = response;
  const marks = [
    created && 'created',
    canceled && 'canceled',
    fragment && 'fragment',
    compactRevision > 0 && `compacted ${compactRevision}`,
    cancelReason !== '' && `reason ${cancelReason}`,
  ].filter((mark) => mark !== false);
  const lines = events.flatMap(({ type, kv, prevKv }) => [`${type} ${keyValueLine(kv)}`, ...previous(prevKv)]);
  return [['watch', watchId, 'rev', revision, ...marks].join(' '), ...lines.map((line) => `  ${line}`)];
}
