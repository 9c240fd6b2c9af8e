/** What the selection, or the words under the pointer, highlight in the frame shown. */

import { useMemo } from 'react';
import { entryAt, type Frame, leaderOf, nodeOf } from '#sim';
import type { Lit } from '#view/frame';
import { litBy } from '#view/frame';
import type { Reference } from '#view/text';
import { useSession, useSessionState } from '../../session-context.tsx';
import { runState } from '../run-state.ts';
import { useShownFrame } from './shown-frame.ts';

/** The nodes or entries in a sentence that the pointer rests on. */
export const pointedMention = runState<{ readonly mention: Reference | undefined }>({ mention: undefined });

/** Returns the same object while the frame, the selection and the pointer's target stay the same. */
export function useHighlight(): Lit {
  const session = useSession();
  const [frame] = useShownFrame();
  const selection = useSessionState((state) => state.selection);
  const { mention } = pointedMention.useValue();
  return useMemo(() => {
    if (mention !== undefined) return highlightOf(mention, frame);
    const event = selection?.type === 'event' ? session.frame(selection.frame) : undefined;
    return litBy(selection, frame, event);
  }, [session, selection, frame, mention]);
}

/** An index names the entry in the log of the event's node, or else in the leader's, or else in any log. */
function highlightOf({ type, numbers }: Reference, frame: Frame): Lit {
  const nothing = litBy(null, frame, undefined);
  if (type === 'node') return { ...nothing, nodes: numbers };
  const holders = [frame.event.type === 'origin' ? undefined : nodeOf(frame.nodes, frame.event.node), leaderOf(frame), ...frame.nodes];
  const entries = numbers.flatMap((index) => holders.map((node) => node && entryAt(node.log, index)).find(Boolean) ?? []);
  return { ...nothing, entries };
}
