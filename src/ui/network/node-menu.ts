/** The menu of a node, generated from its actions. */
import type { NodeId } from '#raft';
import { isEnabled, runAction } from '../actions/action.ts';
import { useActionContext } from '../actions/context.ts';
import { NODE_MENU } from '../actions/node-actions.ts';
import type { MenuItem } from '../controls/context-menu.tsx';
import { useText } from '../session-context.tsx';

export function useNodeMenu(id: NodeId): { readonly title: string; readonly items: readonly MenuItem[] } {
  const text = useText();
  const context = useActionContext(id);
  const items = NODE_MENU.flatMap((section, i): readonly MenuItem[] => [
    ...(i === 0 ? [] : [{ type: 'rule', key: `${i}` } as const]),
    ...section.map(
      (action): MenuItem => ({
        type: 'act',
        label: (action.menuLabel ?? action.label)(text, context),
        disabled: !isEnabled(action, context),
        run: () => runAction(action, context),
      }),
    ),
  ]);
  return { title: text.network.menu.node(id), items };
}
