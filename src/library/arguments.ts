/** Checks the arguments that JavaScript callers most easily confuse, and says what to pass instead. */

function has(value: unknown, field: string): boolean {
  return typeof value === 'object' && value !== null && field in value;
}

export function requireFile(caller: string, file: unknown): void {
  if (has(file, 'steps') && has(file, 'cluster')) return;
  throw new TypeError(
    `The argument "file" of ${caller} is not a scenario file. Call read = readScenarioFile(text), check read.ok, and pass read.file.`,
  );
}

export function requireScenario(caller: string, scenario: unknown): void {
  if (has(scenario, 'acts') && has(scenario, 'cluster')) return;
  throw new TypeError(
    `The argument "scenario" of ${caller} is not a scenario. Pass runScenarioFile(file).scenario or cluster.toScenario().`,
  );
}

export function requireProblem(problem: unknown): void {
  if (has(problem, 'line') && ['code', 'reason', 'ok'].some((field) => has(problem, field))) return;
  throw new TypeError(
    'The argument "problem" of describeProblem must be run.trouble, or one item of read.problems, run.warnings or run.expectations.',
  );
}
