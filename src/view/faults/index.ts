/** The table of faults: what is in force, what causes it, and what repairs it. */
export type { DamagePlace, FaultChoice, MachineFault, MachineState, NodeFault } from './node-faults.ts';
export { MACHINE_FAULTS, machineFaultsOf } from './node-faults.ts';
export { FAULT_OFFERS, faultBar, needsDownNode } from './offers.ts';
