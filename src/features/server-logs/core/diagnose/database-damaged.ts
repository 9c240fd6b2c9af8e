/** A member stops because its database file is damaged or missing. */
import { DATABASE_DAMAGE } from '../read/values.ts';
import { type Diagnosis, diedSaying } from './finding.ts';

export const databaseDamaged: Diagnosis = (run) => diedSaying(run, DATABASE_DAMAGE);
