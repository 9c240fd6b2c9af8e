/** The reports that the placement driver receives about regions and nodes, and the test for stale reports. */
import type { RegionInfo } from '#node';
import type { ConfState, NodeId, Term } from '#raft';
import type { VirtualTime } from '../../command.ts';
import { rangesOverlap } from '../monitor-key-ranges.ts';

/** A leader's report on its region (PD's `RegionHeartbeatRequest`). */
export interface RegionReport {
  readonly info: RegionInfo;
  readonly leader: NodeId;
  readonly term: Term;
  readonly conf: Pick<ConfState, 'voters' | 'votersOutgoing' | 'learners'>;
  /** The replicas that still need a snapshot. */
  readonly pending: readonly NodeId[];
  /** The number of keys. An empty region counts as having one. */
  readonly size: number;
  /** The number of writes since the previous report. */
  readonly written: number;
}

export interface KnownRegion extends RegionReport {
  /** The time of the region's last report. */
  readonly heard: VirtualTime;
  /** The number of consecutive reports, up to the last one, that had at least `hotWrites` writes. */
  readonly hot: number;
}

export interface KnownMachine {
  readonly node: NodeId;
  /** The time of the node's last report. */
  readonly heard: VirtualTime;
  /** True if the node is being drained. */
  readonly isLeaving: boolean;
}

/**
 * Returns the reason why a report is stale, or undefined if it is not (`check` in PD's `core/region.go`). Either one of its numbers is
 * lower than the known one, or a newer region overlaps it.
 */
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
