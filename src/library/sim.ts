/** `flotilla/sim`: a deterministic cluster with a simulated network, disks and clock; see docs/library.md. */
export type { ClientCall, ClusterSetup, Command, Frame, NodeView, Violation } from '#sim';
export { entriesOf, leaderOf, regionFrame, roleOf } from '#sim';
export { Cluster, type ClusterOptions } from './cluster.ts';
