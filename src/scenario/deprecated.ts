/** Exports of earlier releases that the product no longer uses. */
import type { DiskPicture } from '#node';
import type { BreakId, NodeId } from '#raft';
import type { FrameNumber, RunOptions } from '#sim';
import { PRESETS, presetHead } from './presets/library.ts';
import { replay } from './run.ts';
import type { Scenario } from './scenario.ts';

/** @deprecated Use `PRESETS`. */
export const PRESET_IDS: readonly string[] = PRESETS.map(({ id }) => id);

/** @deprecated Use the `PRESETS` of the chapter `bugs`. */
export const REAL_BUG_IDS: readonly string[] = PRESETS.filter(({ chapter }) => chapter === 'bugs').map(({ id }) => id);

/** @deprecated Use `realBugOf`. */
export const REAL_BUG_OF: Readonly<Partial<Record<BreakId, string>>> = Object.fromEntries(
  REAL_BUG_IDS.flatMap((id) => presetHead(id)?.cluster.brokenRules.map((rule) => [rule, id]) ?? []),
);

/** @deprecated Use `picture` of a `LocalRun`. Returns a node's disk at a frame, or undefined before the node's first start. */
export function diskAt(scenario: Scenario, frame: FrameNumber, node: NodeId, options: RunOptions = {}): DiskPicture | undefined {
  return replay(scenario, frame, options).picture(node);
}
