/** The warnings about the lines of a file before its steps. */
import type { Scenario } from '../scenario.ts';
import type { ScenarioFile } from './read.ts';
import type { RunWarning } from './run-result.ts';
import { hasBareTime, readVersus } from './versus.ts';

/** `scenario` is the file's run, or undefined if an error has ended it before its last command. */
export function headerWarnings(file: ScenarioFile, scenario: Scenario | undefined): readonly RunWarning[] {
  const { bareTimes = [], versus, versusLine = 1 } = file;
  const warnings = bareTimes.map((line): RunWarning => ({ line, frame: 0, reason: 'bare-time' }));
  if (versus === undefined) return warnings;
  const reason = reasonAgainst(versus, scenario);
  return reason === undefined ? warnings : [...warnings, { line: versusLine, frame: 0, reason }];
}

/** Reading the file has checked all that does not depend on the run's commands. */
function reasonAgainst(versus: string, scenario: Scenario | undefined): RunWarning['reason'] | undefined {
  const read = scenario && readVersus(versus, scenario);
  if (read?.ok === false) return read.problem.code === 'versus-no-command' ? 'versus-no-command' : 'versus-many-nodes';
  return hasBareTime(versus) ? 'bare-time' : undefined;
}
