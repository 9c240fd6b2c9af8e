/** Plays back the recorded answers of a program, without the program. `recordRun` of the scenario layer makes recordings. */
import type { Program, Recording } from '#node';
import { problemLine } from './adapter/output.ts';
import { connectedProgram } from './adapter/program-node.ts';

/** The program has no answers for any run but the recorded one, which ends at `lastFrame`. */
export function recordedProgram({ lines, nodes, frames }: Recording): Program {
  const program = connectedProgram(({ id }) => {
    let position = 0;
    return () => lines[nodes[id - 1]?.[position++] ?? -1] ?? problemLine('recording-ended');
  });
  return { ...program, lastFrame: frames };
}
