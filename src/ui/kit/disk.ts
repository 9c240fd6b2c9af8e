/** The parts of the logs and the inspector that describe a disk: cells, snapshots and faults. */
export { CrashMenu } from '../panels/inspector/crash-menu.tsx';
export { NodeFaults } from '../panels/inspector/node-faults.tsx';
export { InForce } from '../panels/inspector/node-faults-state.tsx';
export { EntryChip, SnapshotChip } from '../stage/log/log-chips.tsx';
