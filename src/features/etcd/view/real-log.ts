/** The entries of an opened log in words. */
import { type Asked, type FileProblem, prefixEnd, type RealRun, type Step, textOfBytes, writesBetween } from '../core/index.ts';
import type { RealLogText } from '../text/index.ts';
import { clipped, MOST, readAt, type StoreScene, storeScene } from './scene.ts';

/** Entries that are listed at once, the chosen one among them. */
const LISTED = 9;

type Request = Extract<Asked, { readonly type: 'request' }>['request'];

export function askedText({ asked: words }: RealLogText, { asked }: Pick<Step, 'asked'>): string {
  switch (asked.type) {
    case 'request':
      return requestText(words, asked.request);
    case 'members':
      return words.members[asked.change](idText(asked.member), asked.peerUrls.map(textOfBytes).join(', '));
    case 'name':
      return words.name(idText(asked.member), textOfBytes(asked.name));
    case 'version':
      return words.version(textOfBytes(asked.version));
    default:
      return words[asked.type];
  }
}

function requestText(words: RealLogText['asked'], request: Request): string {
  const { put, deleteRange, txn, compaction, leaseGrant, leaseRevoke, alarm, range } = request;
  if (put) return words.put(shown(put.key), shown(put.value));
  if (deleteRange) return deletionText(words, deleteRange);
  if (txn) return words.txn(txn.compare.length, txn.success.length + txn.failure.length);
  if (compaction) return words.compact(compaction.revision);
  if (leaseGrant) return words.grant(idText(leaseGrant.id), leaseGrant.ttl);
  if (leaseRevoke) return words.revoke(idText(leaseRevoke.id));
  if (alarm) return words.alarm[alarm.action];
  return range ? words.read : words.other;
}

function deletionText(words: RealLogText['asked'], { key, rangeEnd }: NonNullable<Request['deleteRange']>): string {
  if (rangeEnd === '') return words.deleteOne(shown(key));
  if (rangeEnd !== '\0')
    return rangeEnd === prefixEnd(key) ? words.deletePrefix(shown(key)) : words.deleteRange(shown(key), shown(rangeEnd));
  return key === '\0' ? words.deleteAll : words.deleteFrom(shown(key));
}

function shown(bytes: string): string {
  return clipped(textOfBytes(bytes));
}

/** As etcdctl prints members and leases. */
export function idText(id: bigint): string {
  return BigInt.asUintN(64, id).toString(16);
}

export function problemText({ problem }: RealLogText, { code, file, offset }: FileProblem): string {
  return problem[code](file, offset);
}

/** Those around the one at `place`. */
export function listedAround(steps: readonly Step[], place: number): readonly Step[] {
  const from = Math.max(0, Math.min(place - Math.floor(LISTED / 2), steps.length - LISTED));
  return steps.slice(from, from + LISTED);
}

/** The store with the entry of that step in it: its picture, and what a read gives. */
export function storeAfter(
  run: RealRun,
  { revision, compacted }: Step,
): { readonly scene: StoreScene; readonly table: ReturnType<typeof readAt> } {
  const writes = writesBetween(run, Math.max(1, revision - MOST.columns + 1), revision);
  return { scene: storeScene(writes, { revision, compacted }), table: readAt(writes, revision) };
}
