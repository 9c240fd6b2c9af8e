/** A member's disk failed, and it rightly ended itself: who cannot write must not vote. */
import { DISK_FAILURE } from '../read/values.ts';
import { type Diagnosis, diedSaying } from './finding.ts';

export const diskError: Diagnosis = (run) => diedSaying(run, DISK_FAILURE);
