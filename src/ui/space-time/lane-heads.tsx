/** Whose lane it is, with role and term at the moment shown. A click selects the node everywhere. */

import { nodeOf } from '#sim';
import { roleOf, termLook } from '#view/frame';
import { laneCentre, type SpaceTimePlan } from '#view/space-time';
import { pieceAt } from '#view/timeline';
import { useFrame, useSession, useSessionState, useSetup, useText } from '../session-context.tsx';
import { NodeShape } from '../stage/node/node-shape.tsx';
import { HEADS } from './pointed.ts';
import styles from './space-time.module.css';

export function LaneHeads({ plan }: { readonly plan: SpaceTimePlan }) {
  const session = useSession();
  const { screen, spaceTime } = useText();
  const frame = useFrame();
  const { logs } = useSetup();
  const selection = useSessionState((state) => state.selection);
  const { nodes, folded } = plan.choice;
  const at = (lane: number) => (plan.down ? { left: laneCentre(plan, lane) } : { top: laneCentre(plan, lane) });
  return (
    <div className={styles.heads} data-narrow={plan.down && laneCentre(plan, 1) - laneCentre(plan, 0) < HEADS.right + 8}>
      {nodes.map((id, lane) => {
        const node = nodeOf(frame.nodes, id);
        const term = pieceAt(plan.lanes.roles[id - 1] ?? [], frame.number)?.term ?? 0;
        const role = node === undefined ? 'off' : roleOf(node);
        const selected = selection?.type === 'node' && selection.node === id;
        return (
          <button
            key={id}
            type="button"
            className={styles.head}
            style={at(lane)}
            data-low
            aria-pressed={selected}
            aria-label={spaceTime.lane(id, screen.role[role], screen.term(term))}
            onClick={() => session.select(selected ? null : { type: 'node', node: id })}
          >
            <svg width="18" height="18" viewBox="-14 -14 28 28" aria-hidden="true">
              <NodeShape role={role} radius={10} paused={false} />
            </svg>
            <b className="number">{id}</b>
            {logs !== undefined && logs.members[id - 1] !== `${id}` && <span className={styles.member}>{logs.members[id - 1]}</span>}
            {term > 0 && <Term term={term} />}
          </button>
        );
      })}
      {folded.length > 0 && (
        <span className={styles.head} style={at(nodes.length)} title={spaceTime.foldedNodes(folded)}>
          {spaceTime.folded(folded.length)}
        </span>
      )}
    </div>
  );
}

function Term({ term }: { readonly term: number }) {
  const { slot } = termLook(term);
  return (
    <span className={styles.term} style={{ background: `var(--term-${slot})`, color: `var(--term-${slot}-ink)` }}>
      t{term}
    </span>
  );
}
