/** What placement hears of regions and nodes, and which of it is too old to be believed. */
import type { RegionInfo } from '#node';
import type { ConfState, NodeId, Term } from '#raft';
import type { VirtualTime } from '../../command.ts';
import { rangesOverlap } from '../monitor-key-ranges.ts';

/** What the leader of a region says of it (PD's RegionHeartbeatRequest). */
export interface RegionReport {
  readonly info: RegionInfo;
  readonly leader: NodeId;
  readonly term: Term;
  readonly conf: Pick<ConfState, 'voters' | 'votersOutgoing' | 'learners'>;
  /** Members that still need a snapshot. */
  readonly pending: readonly NodeId[];
  /** Keys; an empty region counts as one. */
  readonly size: number;
  /** Writes since the report before. */
  readonly written: number;
}

export interface KnownRegion extends RegionReport {
  /** When its leader was last heard. */
  readonly heard: VirtualTime;
  /** Reports in a row in which it was written to much. */
  readonly hot: number;
}

export interface KnownMachine {
  readonly node: NodeId;
  /** When it was last heard. */
  readonly heard: VirtualTime;
  /** Somebody wants it to be empty. */
  readonly isLeaving: boolean;
}

/** Which number of the report has fallen, or that a newer region has some of its keys (PD's `core/region.go`, `check`). Undefined: it is believed. */
export function staleBy(report: RegionReport, known: Iterable<RegionReport>): 'version' | 'members' | 'term' | 'overlap' | undefined {
  const { epoch, region } = report.info;
  for (const other of known) {
    const isSame = other.info.region === region;
    if (!isSame && !rangesOverlap(other.info, report.info)) continue;
    if (epoch.keys < other.info.epoch.keys) return isSame ? 'version' : 'overlap';
    if (isSame && epoch.members < other.info.epoch.members) return 'members';
    if (isSame && report.term < other.term) return 'term';
  }
  return undefined;
}
