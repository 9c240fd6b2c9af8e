/** Divides an event into the substeps inside its node, and follows a write through the substeps of all nodes. */

export type { CoreInput, PeerMessage, Trace, TracedReady } from '#node';
export { changesIn } from './changes.ts';
export { isExitOfRaftexample, isFirstStart, isOwnRemoval } from './facts.ts';
export { extendInsides, type Insides, machineOf, replacedLog, stepOf, substepsIn, typedAt, writtenBy } from './insides.ts';
export { type Loop, loopDuring, type ReadyProgress, withSilentReadys } from './loop.ts';
export { LoopLog, type LoopReading } from './loop-log.ts';
export type { ReplacedLog } from './replaced-log.ts';
export type { Substep } from './step.ts';
export { stopName, WRITE_STEPS, type WritePath, type WritePathStop, writePathOf } from './write-path.ts';
