/** Decides whether a selection gets a bar of actions on the ring or in the space-time diagram. */

import { isClusterView } from '#scenario';
import type { Session } from '#session';
import { currentView } from '../../current-view.ts';
import { stageOf } from '../../state/comparison/comparison.ts';
import { hasMoreDetail } from '../../state/layout.ts';
import { stageScene } from '../../state/stage-scene.ts';
import { sidePanel } from '../../tabs.ts';
import type { StageObject } from '../menus/stage-menu.tsx';

const RING = '[data-part="ring"]';
const DIAGRAM = '[data-part="space-time"]';
const PICTURES = `:is(${RING}, ${DIAGRAM})`;

/** Returns the selection with its element, if it gets a bar of actions. Any other selection opens the inspector. */
export function barTargetOf(session: Session): { readonly on: StageObject; readonly origin: SVGElement } | undefined {
  const { selection: on, access } = session.store.getState();
  if (on?.type !== 'node' && on?.type !== 'message' && on?.type !== 'link') return undefined;
  const isSlide = stageScene.get(session).slide !== undefined;
  const { name } = currentView(session);
  if (access !== 'write' || !(isSlide || isClusterView(name) || name === 'space-time')) return undefined;
  const found = [...stageOf(session).querySelectorAll<SVGElement>(`[data-commands="true"] ${PICTURES} ${selectorOf(on)}`)];
  const origin =
    found.find((element) => element === document.activeElement) ??
    found.find((element) => element.closest(name === 'space-time' ? DIAGRAM : RING)) ??
    null;
  // An open inspector has the same actions, so the bar then needs a click or Enter on the object itself.
  const hasInspector = sidePanel().isOpened || (hasMoreDetail(session) && !isSlide);
  return origin === null || (hasInspector && origin !== document.activeElement) ? undefined : { on, origin };
}

function selectorOf(on: StageObject): string {
  if (on.type === 'node') return `:is([data-mark="node"], [data-mark="lane"])[data-node="${on.node}"]`;
  return on.type === 'message' ? `[data-message="${on.message}"]` : `[data-link="${Math.min(on.from, on.to)}-${Math.max(on.from, on.to)}"]`;
}
