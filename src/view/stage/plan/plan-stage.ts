/** Chooses the form of the stage: a ring where that is legible, and rows elsewhere. */
import { range } from 'd3';
import { nodeCount, ringAreas, type StageContent, widthOf } from './areas.ts';
import type { StagePlan } from './plan.ts';
import { bandsPlan, isRingLegible, wholeRingPlan } from './ring-plan.ts';
import { insetRowsHeight, rowsPlan } from './rows-plan.ts';

/** Larger clusters always have one ring. */
export const MOST_IN_BANDS = 9;
/** A narrower stage has no room for a ring above its logs. */
const LEAST_UPRIGHT_WIDTH = 340;

/** The height of a large cluster's ring under another view. */
const INSET_RING = { whole: 112, divided: 144 };

/** Returns the height that the nodes need under another view. */
export function insetHeight(sides: StageContent['sides'], hasLogs: boolean): number {
  if (sides.flat().length <= MOST_IN_BANDS) return insetRowsHeight(sides, hasLogs);
  return sides.length > 1 ? INSET_RING.divided : INSET_RING.whole;
}

export function planStage(content: StageContent): StagePlan {
  const areas = ringAreas(content);
  if (nodeCount(content) > MOST_IN_BANDS || nodeCount(content) === 0) {
    const plan = wholeRingPlan(content, areas);
    return content.hasNodes ? plan : { ...plan, nodes: undefined, divider: undefined, logs: plan.grounds[0] };
  }
  if (!content.hasNodes || !keepsRing(content)) return rowsPlan(content);
  if (content.sides.length === 1) return wholeRingPlan(content, areas);
  const bands = bandsPlan(content, areas);
  return bands.isLegible || content.sides.length === 2 ? bands : rowsPlan(content);
}

/**
 * Whether the run's largest cluster is legible as a ring, whole and in any two sides. The answer does not depend on the step, on the
 * divider or on an open panel, so the form of the stage does not flip.
 */
function keepsRing(content: StageContent): boolean {
  const count = content.mostNodes;
  if (count > MOST_IN_BANDS) return true;
  const ids = range(1, count + 1);
  const usual = { ...content, sides: [ids], chosenShare: undefined, hasPanel: content.hasDiagram ?? false, hasStatus: false };
  const areas = ringAreas(usual);
  const leastLogs = areas.isUpright ? Math.max(LEAST_UPRIGHT_WIDTH, content.leastLogsWidth) : content.leastLogsWidth;
  if (areas.logs !== undefined && widthOf(areas.logs) < leastLogs) return false;
  const splits = range(1, count).map((size) => [ids.slice(0, size), ids.slice(size)]);
  return isRingLegible(count, areas.ring) && splits.every((sides) => bandsPlan({ ...usual, sides }, areas).isLegible);
}
