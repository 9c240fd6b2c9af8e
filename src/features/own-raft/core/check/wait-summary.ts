/** Describes a whole wait for progress, so that a report does not depend on the state at its deadline. */
import type { WaitSummary } from '#node';
import type { NodeId } from '#raft';
import type { Frame, NodeView } from '#sim';

/** `frames` begins with the frame before the wait. `endings` are the frames in which a leader's term ended. */
export function summarizeWait(
  frames: readonly Frame[],
  ids: readonly NodeId[],
  reached: number,
): { readonly wait: WaitSummary; readonly endings: readonly Frame[] } {
  const endings: Frame[] = [];
  const challengers: NodeId[] = [];
  let elected = 0;
  let leader: NodeView | undefined;
  for (const frame of frames) {
    const nodes = frame.nodes.filter(({ id }) => ids.includes(id));
    const term = Math.max(...nodes.map((node) => node.term));
    const newest = nodes.filter((node) => node.term === term);
    const next = newest.find(({ state }) => state === 'StateLeader');
    if (frame !== frames[0]) elected += frame.facts.filter((fact) => fact.type === 'BecameLeader' && ids.includes(fact.node)).length;
    if (leader !== undefined && next?.term !== leader.term) {
      endings.push(frame);
      if (term > leader.term) challengers.push((newest[0] as NodeView).id);
    }
    leader = next;
  }
  const deposedBy = [...new Set(challengers)].sort((a, b) => a - b);
  return { wait: { elected, deposed: challengers.length, deposedBy, resigned: endings.length - challengers.length, reached }, endings };
}
