/** Composes the features for the library. They are linked statically, so that its functions are synchronous and need no set-up call. */
import type { Program } from '#node';
import type { RunOptions } from '#sim';

const PROGRAMS = import.meta.glob<Program>('../features/*/core/program.ts', { eager: true, import: 'PROGRAM' });

export const RUN_OPTIONS: RunOptions = { program: Object.values(PROGRAMS)[0] };
