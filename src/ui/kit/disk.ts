/** The parts of the logs and the inspector that describe a disk: cells, snapshots and faults. */
export { CrashMenu } from '../inspector/crash-menu.tsx';
export { NodeFaults } from '../inspector/node-faults.tsx';
export { InForce } from '../inspector/node-faults-state.tsx';
export { EntryChip, SnapshotChip } from '../text/log-chips.tsx';
