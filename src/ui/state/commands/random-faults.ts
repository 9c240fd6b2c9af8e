/** The switch for random faults. It belongs to the open run, and is not part of its link. */
import { runState } from '../run-state.ts';

export const randomFaults = runState({ isOn: false });
