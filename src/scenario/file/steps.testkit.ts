/** Small scenario files for tests of single steps. */
import { readScenarioFile } from './read.ts';
import { type FileRun, runScenarioFile } from './run.ts';

/** Node 1 leads and is named `old`, and node 2 is named `f`. Semicolons separate the steps. */
export function fileWith(steps: string, voters = 5, options: readonly string[] = []): string {
  const lines = ['when agreed: let old = leader', 'let f = follower', ...steps.split('; ')];
  return `scenario: s\nseed: 7\ncluster:\n  ${[`voters: ${voters}`, ...options].join('\n  ')}\nsteps:\n  ${lines.join('\n  ')}\n`;
}

export function runSteps(steps: string, voters?: number, options?: readonly string[]): FileRun {
  const read = readScenarioFile(fileWith(steps, voters, options));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return runScenarioFile(read.file);
}
