/** Returns the program of a cluster that has the option `algorithm`. `fetchProgram` loads this module on demand. */
import type { Program, ProgramNeed } from '#node';
import { PAPER_PROGRAM } from './paper/program.ts';
import { recordedProgram } from './recording.ts';

/** Never runs a user's source: a link plays its recording. Throws if the cluster has neither a recording nor a built-in program. */
export function loadAlgorithm({ algorithm, code }: ProgramNeed): Program {
  if (code?.recording !== undefined) return recordedProgram(code.recording);
  if (algorithm === 'paper') return PAPER_PROGRAM;
  throw new Error(`The cluster has algorithm "${algorithm}", but neither a recording nor a built-in program.`);
}
