/** Chinese: what several parts of the catalogue say in the same words. */

import type { EntryId, Index, NodeId } from '#raft';
import type { VirtualTime } from '#sim';
import type { CountText } from '../en/reasons.ts';
import { idRanges } from '../id-ranges.ts';
import { refer, referToEntries } from '../references.ts';
import { ref } from './names.ts';

export const entries = (from: Index, to: Index): string =>
  referToEntries(from, to, from === to ? `日志条目 ${from}` : `日志条目 ${from} 到 ${to}`);
export const entry = ({ index, term }: EntryId): string => `任期 ${term} 的${ref.entry(index)}`;
export const list = (ids: readonly NodeId[]): string => idRanges(ids).join('、');
export const nodes = (ids: readonly NodeId[]): string => (ids.length === 0 ? '没有节点' : refer('node', ids, `节点 ${list(ids)}`));
export const logEnd = (last: EntryId): string => (last.index === 0 ? '为空' : `结束于${entry(last)}`);
export const ms = (micros: VirtualTime): string => `${Math.round(micros / 100) / 10} ms`;

/** Removes spaces between Chinese characters. Sentences put spaces around a message name, which only a Latin name needs. */
export const tight = (sentence: string): string => sentence.replace(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '');

const count = ({ have, needed }: CountText): string =>
  `${nodes(have)}（${have.length < needed ? `已有 ${have.length} 个，需 ${needed} 个` : '已达多数派'}）`;
/** In joint consensus there are two halves. */
export const counts = ([one, old]: readonly CountText[]): string => {
  if (one === undefined) return nodes([]);
  return old === undefined ? count(one) : `新配置中的${count(one)}和旧配置中的${count(old)}`;
};

/** The entries that a log keeps out of the `all` that a snapshot covers. */
export const lastOf = (kept: number, all: number): string => (kept > all ? `至多 ${kept} 条` : `最后 ${kept} 条`);
