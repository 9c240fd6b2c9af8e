/** Gives every property test the same seed, so that a run can be repeated. FLOTILLA_SEED chooses another. */
import * as fc from 'fast-check';

const seed = Number(import.meta.env.FLOTILLA_SEED);
if (!Number.isSafeInteger(seed)) throw new Error(`FLOTILLA_SEED must be a whole number, not "${import.meta.env.FLOTILLA_SEED}".`);
fc.configureGlobal({ seed });
