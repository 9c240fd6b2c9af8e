/** A member's write-ahead log is damaged, and it rightly does not start. */
import { WAL_DAMAGE } from '../read/values.ts';
import { type Diagnosis, diedSaying } from './finding.ts';

export const walCorrupt: Diagnosis = (run) => diedSaying(run, WAL_DAMAGE);
