/** Opens a lesson's scenes as the page does, and has the links of runs that once gave a wrong lesson. */
import '#testkit/page-features';
import { expect } from 'vitest';
import { runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openCompared } from '../../../compare/comparison.testkit.ts';
import { cursorOf } from '../../../state/comparison/comparison.ts';
import { stageScene } from '../../../state/stage-scene.ts';

export const LINKS = {
  /** A Manual comparison whose first run is idle at the harm. */
  harm: '#v1/nZDNasMwEIRfpcx5C6qT055L-wg9CB2EvXFF9GMk2aEYvXuwQ0kPpbS9feywMzu7IoLx6haJDz6NBYQC7pRS6kjowSuWVCUX8IFQXX8ub9bVl5SfXTmDa56FYP2YsqvvAYzJTpJBGDdPsF4hsWYnZecqOYCfGn2Dh2boE2mPBStCn0JwdZ8N6RLBJ-uLbGu_Ne6-4o8Z6t8ZfzveNIIFa602g49JwAg2ztaDkOLtr82QPt716oKkuYIQ0yC3Krq764N4t0h-tN6jGdOu?step=0&versus=change+vote-for-any-log',
  /** A Manual comparison with a write just after its harm. */
  nextCommand:
    '#v1/tZHLSsRAEEV_Re66hDwUodain-AiZNEkZWymH7G7Ex1C_7t0HIkbZ-fuUoc6F6o2ODCe9SruxvgpghDBTVVV9QNhAG9YfZIQwS0h6eEUX5ROTz486ngCp7AIQZnJB53eLBizmiWAMBUnuNsgLgUtcc9JggXXmX5ik3u6xJb2LnBFGLy1Ou1x9B8O_KpMlLJ21dZetzX_aeszQYG7riqC8yxgWOUWZUDw7vtWuafu7uBJW_FLAsH5UUp5T11z8FGMXiXcKmNQ0P2BgrwvEn-tEvxc_nXh8649yRmMTxBWZZYyr5GLqf6rpM9f?step=0&versus=change+longer-log-wins',
  /** A timed first run that ends, because all its nodes crash. The second run goes on. */
  allDown:
    '#v1/dYy9CsIwEMdfRf7zDcZM3iy-gkjJEGpoQ2sTLhdBSt5d6iIKzr-PFQsY11Rl18-1aBAQCtgYuzdHQg9e8UgapIAtQWM_lYuPek5yimUCq9RA8POQJOp4ByP7HASN4MFdZyyt0GcOYPTiywjCkm4BfGiOOvOh2YtGjWkBYZBUc9l6-5YOzm3235f5eX1T25xrLw?step=0&versus=without+4',
  ownRun:
    '#v1/Rcy9CsIwFIbhW5FvPoPSRPTM4hUIDiFDiBFDSxPzo5aSe5fq0PV94ZkxgnF5h83d1KFkEDL4SLDgGcXbPl-NL-eQTj734JKqawQDVkpImlGm6MBI7lldLiCM4ebAghDij_j_WJfXuwmMDwgvM9Sl79CaJnXYrpRNJj9WqJHshNx3Wrcv?step=223',
};

export function played(source) {
  const lesson = runLesson(source, 'en', WITH_PROGRAMS);
  if (!lesson.ok) throw new Error(`${JSON.stringify(lesson.trouble ?? lesson.problems)}\n${source}`);
  return lesson.run;
}

/** Returns, for each run of a comparison, the step that it shows and the number of commands that it has been given by then. */
export function placesShown({ sessions }) {
  return sessions.map((session) => {
    const step = cursorOf(session);
    return { step, hash: session.frame(step).hash, commands: session.scenario().acts.filter(({ after }) => after < step).length };
  });
}

export async function placesAtLastScene(source) {
  const { scenario, file, steps } = played(source);
  const { session, comparison } = await openCompared();
  stageScene.set(session, { isLesson: true });
  await session.openScenario(scenario, steps.at(-1).frame, { addsBrowserEntry: false, versus: file.versus });
  await session.idle();
  return placesShown(comparison);
}

/**
 * Asserts that a lesson's last scene shows the harm or the outcomes of a link's comparison. A scene cannot name a step of the second run,
 * so the runs may be a little further, but not beyond the next command.
 */
export async function expectOutcomeOf(fragment, source) {
  const { comparison } = await openCompared({ fragment });
  await comparison.showOutcome();
  const [wanted, shown] = [placesShown(comparison), await placesAtLastScene(source)];
  expect(shown[0].step - wanted[0].step, fragment).toBeLessThanOrEqual(1);
  for (const side of [0, 1]) {
    expect(shown[side].step, fragment).toBeGreaterThanOrEqual(wanted[side].step);
    expect(shown[side].commands, fragment).toBe(wanted[side].commands);
  }
}
