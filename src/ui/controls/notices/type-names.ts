import type { MessageType } from '#raft';
import { useSetup, useText } from '../../session-context.tsx';

const FIGURE_2_TYPES: ReadonlySet<MessageType> = new Set<MessageType>(['MsgVote', 'MsgVoteResp', 'MsgApp', 'MsgAppResp']);

/**
 * Returns a function that names a message type in a filter or a breakpoint, or gives undefined if the cluster's algorithm never sends it.
 * Filters tell an empty AppendEntries of Figure 2 from one with entries, so the names do too.
 */
export function useTypeName(): (type: MessageType) => string | undefined {
  const { messageName, handlers } = useText();
  const { algorithm } = useSetup();
  return (type) => {
    if (algorithm === undefined || FIGURE_2_TYPES.has(type)) return messageName(type);
    if (type === 'MsgHeartbeat') return handlers.withoutEntries(messageName('MsgApp'));
    return type === 'MsgHeartbeatResp' ? handlers.withoutEntries(messageName('MsgAppResp')) : undefined;
  };
}
