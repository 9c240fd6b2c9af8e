/** What a frame of many groups says of each region, and of the disk and the connections that they share. */

export { describeRegion, describeReplica, describeSyncs, overviewLines, packetLines, packetTitle, syncLines } from './description.ts';
export type { Sync } from './disk.ts';
export { diskOf, interruptedRegions } from './disk.ts';
export type { Heat, Writes } from './heat.ts';
export { extendWrites, heatOf, newRegions } from './heat.ts';
export { begunMove, MOVE_STEPS, nextOfMove } from './move.ts';
export type { NodeColumn, Overview, RegionSummary, Replica, ReplicaState } from './overview.ts';
export { overviewOf } from './overview.ts';
export type { GridLayout } from './overview-layout.ts';
export { gridLayout, keyLabel } from './overview-layout.ts';
export { isRoutine, onTracks, type Packet, packetsAt } from './packets.ts';
export { wouldStop } from './placement.ts';
export { refusalsBefore } from './refusals.ts';
export type { Member, Region } from './region.ts';
export { regionsOf } from './region.ts';
export type { Bundle } from './sent.ts';
export { sentBy, sentByAll } from './sent.ts';
export { canSplitAt, MAX_KEY_LENGTH, suggestedSplitKey } from './split-key.ts';
export { type Detail, stepDetail } from './step-detail.ts';
export type { Traffic } from './traffic.ts';
export { extendTraffic } from './traffic.ts';
