/** One tooltip for the page. It explains the element that is pointed at, touched or focused. */

import { type ReactNode, useContext } from 'react';
import { SIDES, type Side } from '#sim';
import { type OpenComparison, SideContext, stageRoot } from '../../state/comparison/comparison.ts';
import { useAsked } from './asked.ts';
import { OpenTip } from './open-tip.tsx';

export function Tips(): ReactNode {
  const asked = useAsked();
  const compared = useContext(SideContext);
  if (asked === undefined) return null;
  const isOwn = compared === undefined || compared.side === explainingSide(compared.open, asked.element);
  return isOwn && <OpenTip key={asked.turn} element={asked.element} />;
}

/** Each side of a comparison explains its own run. The first side that is drawn also explains the rest of the page. */
function explainingSide({ comparison }: OpenComparison, element: Element): Side | undefined {
  const rootOf = (side: Side): HTMLElement | null => stageRoot.get(comparison.sessions[side]).element;
  return SIDES.find((side) => rootOf(side)?.contains(element)) ?? SIDES.find((side) => rootOf(side) !== null);
}
