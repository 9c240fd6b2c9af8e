/** The menus of a node and of a message, generated from their actions. */
import type { NodeId } from '#raft';
import { namedType } from '#view/frame';
import { newcomersOf } from '#view/step';
import type { Catalogue } from '#view/text';
import { type Action, type ActionContext, isEnabled, runAction } from '../../actions/action.ts';
import { useActionContext } from '../../actions/context.ts';
import { MESSAGE_MENU, selectedFlight } from '../../actions/network-actions.ts';
import { ADD_VOTER, NODE_MENU } from '../../actions/node-actions.ts';
import type { MenuItem } from '../../controls/context-menu.tsx';
import { useText } from '../../session-context.tsx';

export interface ObjectMenu {
  readonly title: string;
  /** Says that a message is lost, which explains why its bar has so few actions. */
  readonly note?: string | undefined;
  readonly items: readonly MenuItem[];
  /** A message's sender and receiver. */
  readonly ends?: readonly NodeId[];
}

export function useNodeMenu(id: NodeId): ObjectMenu {
  const text = useText();
  const context = useActionContext(id);
  const sections = newcomersOf(context.frame).includes(id) ? [[ADD_VOTER], ...NODE_MENU] : NODE_MENU;
  return { title: text.network.menu.node(id), items: itemsOf(sections, text, context) };
}

/** Returns the menu of the selected message. */
export function useMessageMenu(): ObjectMenu {
  const text = useText();
  const context = useActionContext();
  const { message, status } = selectedFlight(context) ?? {};
  const note = status === 'lost' ? text.tips.status.lost : undefined;
  const title = message === undefined ? '' : `${text.messageName(namedType(message))} ${message.from} → ${message.to}`;
  return { title, note, items: itemsOf(MESSAGE_MENU, text, context), ends: message === undefined ? [] : [message.from, message.to] };
}

function itemsOf(sections: readonly (readonly Action[])[], text: Catalogue, context: ActionContext): readonly MenuItem[] {
  return sections.flatMap((section, i): readonly MenuItem[] => [
    ...(i === 0 ? [] : [{ type: 'rule', key: `${i}` } as const]),
    ...section.map(
      (action): MenuItem => ({
        type: 'act',
        label: (action.menuLabel ?? action.label)(text, context),
        barLabel: action.barLabel?.(text, context),
        disabled: !isEnabled(action, context),
        run: () => runAction(action, context),
      }),
    ),
  ]);
}
