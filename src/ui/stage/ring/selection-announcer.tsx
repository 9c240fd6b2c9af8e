/** Speaks the node or message that has just been selected. A key can select one without moving the focus. */

import { type ReactNode, useMemo } from 'react';
import { lastIndexOf, nodeOf } from '#sim';
import { roleOf } from '#view/frame';
import { flightTip } from '#view/tips';
import { useSessionState, useText } from '../../session-context.tsx';
import { useSession } from '../../state/context/use-session.ts';

export function SelectionAnnouncer(): ReactNode {
  const session = useSession();
  const text = useText();
  const selection = useSessionState((state) => state.selection);
  const description = useMemo(() => {
    const { nodes, flights } = session.frame(session.store.getState().cursor);
    const node = selection?.type === 'node' ? nodeOf(nodes, selection.node) : undefined;
    const flight = selection?.type === 'message' ? flights.find(({ id }) => id === selection.message) : undefined;
    const { stage, role } = text.screen;
    if (node !== undefined) return stage.nodeName(node.id, role[roleOf(node)], node.term, lastIndexOf(node.log), node.commit, node.vote);
    return flight === undefined ? '' : Object.values(flightTip(flight, text)).join('\n');
  }, [session, selection, text]);
  return (
    <span className="hidden-text" aria-live="polite" data-part="selection">
      {description}
    </span>
  );
}
