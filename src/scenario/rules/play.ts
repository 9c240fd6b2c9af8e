/** Plays the pairs of the catalogue, and recognizes them. */
import { assert } from '#raft';
import { mapPair, type Pair, type RunOptions } from '#sim';
import { completed } from '../completed.ts';
import { readScenarioFile, type ScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { readVersus } from '../file/versus.ts';
import { runScenario } from '../run.ts';
import type { Scenario } from '../scenario.ts';
import { toCompact } from '../schema.ts';
import type { PlayedRun } from '../transfer/types.ts';
import { secondRunInSteps } from '../versus/second-run.ts';
import { ADDRESSABLE_RULES, type CatalogueRule, ruleSource } from './catalogue.ts';

export function ruleFile(rule: CatalogueRule): ScenarioFile {
  const read = readScenarioFile(ruleSource(rule));
  assert(read.ok, `the pair of the rule ${rule.id} cannot be read`);
  return read.file;
}

/**
 * Returns the run with the rule and the run without it. The last frame of each is the harm.
 * On the paper's algorithm, `options.program` must have the prepared changes.
 */
export function playRule(rule: CatalogueRule, options: RunOptions): Pair<PlayedRun> {
  const first = runScenarioFile(ruleFile(rule), options);
  const read = readVersus(rule.pair.versus, first.scenario);
  assert(read.ok, `the pair of the rule ${rule.id} cannot be compared`);
  const second = completed(secondRunInSteps(first, read.versus, options));
  return mapPair<PlayedRun, PlayedRun>([first, second], ({ scenario }, side) => ({
    scenario,
    frames: runScenario(scenario, rule.pair.harm[side], options).frames,
  }));
}

/** Returns the rule whose pair a comparison is, under any name. `options` must serve the scenario's cluster. */
export function ruleOfComparison(scenario: Scenario, versus: string, options: RunOptions): CatalogueRule | undefined {
  return ADDRESSABLE_RULES.find((rule) => {
    if (rule.pair.versus !== versus || rule.pair.steps.length !== scenario.acts.length) return false;
    const file = ruleFile(rule);
    // Another cluster may need another program.
    if (file.cluster.algorithm !== scenario.cluster.algorithm || file.cluster.change !== scenario.cluster.change) return false;
    return identityOf(runScenarioFile(file, options).scenario) === identityOf(scenario);
  });
}

/** A scenario from a link has its keys in another order. */
function identityOf(scenario: Scenario): string {
  return JSON.stringify(toCompact({ ...scenario, name: '' }), (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
      : value,
  );
}
