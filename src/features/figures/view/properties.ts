/** The five properties of Figure 3 at one step. */
import { type Frame, lastIdOf, type NodeView, nodeIn, nodeOf, roleOf } from '#sim';

type NodeChange = (before: NodeView, after: NodeView) => boolean;

const isElected: NodeChange = (before, after) => roleOf(after) === 'leader' && roleOf(before) !== 'leader';
const hasLogChanged: NodeChange = (before, after) => {
  const [old, last] = [lastIdOf(before.log), lastIdOf(after.log)];
  return old.index !== last.index || old.term !== last.term;
};

/** The change of a node that puts each property to the test. */
const TESTED_BY = {
  'election-safety': isElected,
  'leader-append-only': (before, after) => roleOf(after) === 'leader' && hasLogChanged(before, after),
  'log-matching': (before, after) => roleOf(after) === 'follower' && hasLogChanged(before, after),
  'leader-completeness': isElected,
  'state-machine-safety': (before, after) => after.applied > before.applied,
} as const satisfies Record<string, NodeChange>;

interface PropertyState {
  readonly property: keyof typeof TESTED_BY;
  /** `checked`: it holds, and this step could have violated it. */
  readonly state: 'holds' | 'checked' | 'violated';
}

/** The verdicts are those of the safety monitors. */
export function propertyStates(frame: Frame, previous: Frame): readonly PropertyState[] {
  const [before, after] = [previous, frame].map(({ nodes }) => nodeOf(nodes, nodeIn(frame)));
  return (Object.keys(TESTED_BY) as PropertyState['property'][]).map((property) => {
    if (frame.violations.some((violation) => violation.property === property)) return { property, state: 'violated' };
    return { property, state: before?.health === 'up' && after && TESTED_BY[property](before, after) ? 'checked' : 'holds' };
  });
}
