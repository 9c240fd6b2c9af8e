/** A Vitest reporter that writes the counts of tests and the time of each file to the JSON file that FLOTILLA_REPORT names. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** Includes what the file computes while it loads. Its imports are excluded, because only the first file of a process pays for them. */
function millisOf(module) {
  const { duration, collectDuration, importDurations } = module.diagnostic();
  const own = importDurations[module.moduleId];
  const imports = own === undefined ? 0 : own.totalTime - own.selfTime;
  return duration + Math.max(0, collectDuration - imports);
}

const statesOf = (module) => [...module.children.allTests()].map((test) => test.result().state);

// biome-ignore lint/style/noDefaultExport: Vitest reads the default export of a reporter.
export default class Reporter {
  onTestRunEnd(modules) {
    const states = modules.flatMap(statesOf);
    const count = (...wanted) => states.filter((state) => wanted.includes(state)).length;
    const files = modules.map((module) => ({
      path: module.relativeModuleId,
      millis: millisOf(module),
      isWhole: module.ok() && statesOf(module).every((state) => state === 'passed'),
    }));
    const report = { passed: count('passed'), failed: count('failed'), skipped: count('skipped', 'pending'), files };
    mkdirSync(dirname(process.env.FLOTILLA_REPORT), { recursive: true });
    writeFileSync(process.env.FLOTILLA_REPORT, JSON.stringify(report));
  }
}
