/** Plays back the recorded answers of a program, without the program. `recordRun` of the scenario layer makes recordings. */

import type { Program, Recording } from '#node';
import { runScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';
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

/** Returns all frames of a recorded run; none if the scenario has no recording. */
export function recordedFrames(scenario: Scenario): readonly Frame[] {
  const recording = scenario.cluster.code?.recording;
  return recording === undefined ? [] : runScenario(scenario, recording.frames, { program: recordedProgram(recording) }).frames;
}
