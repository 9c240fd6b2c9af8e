/** Turns a run of a user's program into a scenario that reproduces it without the program. */
import type { Recording, Verdict } from '#node';
import type { Frame } from '#sim';
import type { Scenario } from './scenario.ts';

/**
 * `frames`: the frames of `scenario` from frame 0 on. The result ends at the last of them and has no later acts.
 * It contains the program's source only if `extras` does.
 */
export function recordRun(
  scenario: Scenario,
  frames: readonly Frame[],
  extras: { readonly verdict?: Verdict; readonly source?: string } = {},
): Scenario {
  const positions = new Map<string, number>();
  const nodes = Array.from({ length: scenario.cluster.voters }, (): number[] => []);
  for (const { event, handled = [] } of frames) {
    for (const { line } of handled) {
      if (!positions.has(line)) positions.set(line, positions.size);
      if (event.type !== 'origin') nodes[event.node - 1]?.push(positions.get(line) as number);
    }
  }
  const recording: Recording = { version: 1, frames: frames.length - 1, lines: [...positions.keys()], nodes };
  const acts = scenario.acts.slice(0, frames.filter(({ event }) => event.type === 'command' && event.by === undefined).length);
  return { ...scenario, cluster: { ...scenario.cluster, code: { recording, ...extras } }, acts };
}
