/** What a frame of many groups says of each region, and of the disk and the connections that they share. */
export type { Disk, Sync } from './disk.ts';
export { diskOf } from './disk.ts';
export type { Heat, HeatCell, Writes } from './heat.ts';
export { extendWrites, heatOf, newRegions } from './heat.ts';
export { MOVE_STEPS, nextOfMove } from './move.ts';
export type { NodeColumn, Overview, RegionSummary, Replica, ReplicaState } from './overview.ts';
export { overviewOf, REPLICA_STATES } from './overview.ts';
export type { ColumnLayout, RangeLayout } from './overview-layout.ts';
export { columnLayout, keyLabel, rangeLayout } from './overview-layout.ts';
export { wouldStop } from './placement.ts';
export type { Member, Region } from './region.ts';
export { regionsOf } from './region.ts';
export type { Bundle, Sent } from './sent.ts';
export { sentBy, sentByAll } from './sent.ts';
export type { Traffic } from './traffic.ts';
export { extendTraffic } from './traffic.ts';
