/** For scripts/testing/mutants.mjs: says of each mutant that no test notices that it is there, as soon as it is known; a run takes long. */
import { relative } from 'node:path';

class SurvivorReporter {
  onMutantTested({ status, fileName, location, replacement, mutatorName }) {
    if (status !== 'Survived' && status !== 'NoCoverage') return;
    const { line, column } = location.start;
    console.log(`${status}: ${relative(process.cwd(), fileName)}:${line}:${column} ${mutatorName} → ${replacement.slice(0, 90)}`);
  }
}

export const strykerPlugins = [{ kind: 'Reporter', name: 'told', injectableClass: SurvivorReporter }];
