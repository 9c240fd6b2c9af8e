/** Summarises what a log row shows, so that a row renders only when that changes. */

import type { Index, NodeId } from '#raft';
import type { History } from '#sim';
import { isLit, type Lit, type Role, roleOf } from '#view/frame';
import { type LogRow, lastOnDisk } from '#view/log';
import type { Mark } from '#view/step';
import type { Catalogue } from '#view/text';

export interface RowContent {
  readonly row: LogRow;
  readonly role: Role;
  /** The node leads a term that is over. */
  readonly stale: boolean;
  readonly lit: Lit;
  readonly marks: readonly Mark[];
  readonly history: History;
  readonly isBroken: (node: NodeId, index: Index) => boolean;
  /** The scene points at the leader's progress. */
  readonly isAboutProgress: boolean;
  /** The follower's state is shown even if it is no news. */
  readonly showsState: boolean;
  /** The marks for match and next are drawn. */
  readonly hasRail: boolean;
}

/** The signature covers everything but the entries themselves, for which the identity of the node's log stands. */
export function rowSignature(content: RowContent, text: Catalogue, hasTwoLines: boolean): string {
  const { row, role, stale, lit, marks, history, isBroken, isAboutProgress, showsState, hasRail } = content;
  const { node, members, cells } = row;
  return [
    [members, role, roleOf(node), stale, node.term, node.paused, members.some((id) => lit.nodes.includes(id))],
    [lastOnDisk(node), node.commit, node.applied, history.retries, isAboutProgress, showsState, hasRail],
    cells.map((cell) => [isBroken(node.id, cell.index), cell.type === 'entry' && [cell.arrived, isLit(lit, cell)]]),
    marks.flatMap((mark) => markSignature(mark, text, hasTwoLines) ?? []),
  ].join('|');
}

/** Undefined for the marks that no row draws. */
function markSignature(mark: Mark, text: Catalogue, hasTwoLines: boolean): string | undefined {
  switch (mark.shape) {
    case 'cell':
      return `${mark.describe(text)} ${mark.tone}`;
    case 'tag':
      return `${mark.describe(text)} ${mark.tone} ${mark.window?.used} ${hasTwoLines ? '' : mark.brief?.(text)}`;
    case 'lost':
      return mark.entries.map(({ index, term }) => `${index}/${term}`).join();
    case 'check':
      return `${mark.describe(text)} ${mark.check.leader} ${mark.check.entries?.length}`;
    case 'progress':
    case 'snapshot':
      return mark.describe(text);
    default:
      return undefined;
  }
}
