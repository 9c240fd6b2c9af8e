/** The rules that ran in the step shown. */
import { useFrame, useSession } from '#ui/session-context.tsx';
import { type RuleId, rulesRunIn } from '../view/figure-2.ts';

/** A leader of a large cluster runs a rule once for each follower. */
function shortList(values: readonly string[]): string {
  return [...values.slice(0, 4), ...(values.length > 4 ? ['…'] : [])].join('; ');
}

/** Returns the step's node, and the values that each rule compared. */
export function useRulesRun(): { readonly node: number; readonly ran: ReadonlyMap<RuleId, string> } {
  const session = useSession();
  const frame = useFrame();
  const node = frame.event.type === 'origin' ? 0 : frame.event.node;
  const votes = session.frame(Math.max(0, frame.number - 1)).nodes[node - 1]?.votes ?? [];
  const voters = votes.flatMap(({ id, granted }) => (granted ? [id] : []));
  return { node, ran: new Map([...rulesRunIn(frame, voters)].map(([rule, values]) => [rule, shortList(values)])) };
}
