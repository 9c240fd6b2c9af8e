/** Wraps a program's requests and replies in the simulation's messages, so that the network and the views need no special case. */
import type { LogEntry, Rpc } from '#node';
import { type ConfState, type Entry, type Index, type Message, message, type NodeId } from '#raft';

export interface RpcMessage extends Message {
  readonly rpc: Rpc;
  /** For InstallSnapshot: the entries that the snapshot covers. Only the receiver's adapter reads them. */
  readonly covered?: readonly LogEntry[] | undefined;
}

const encoder = new TextEncoder();

/** Converts entries, and encodes each distinct command only once. */
export class EntryEncoder {
  readonly #data = new Map<string, Uint8Array>();

  /** `first`: the index of the first entry. */
  entries(entries: readonly LogEntry[], first: Index): readonly Entry[] {
    return entries.map(({ term, command }, position) => {
      return { type: 'EntryNormal', term, index: first + position, data: this.data(command), typeSet: false };
    });
  }

  data(command: string | null): Uint8Array | undefined {
    if (command === null) return undefined;
    const data = this.#data.get(command) ?? encoder.encode(command);
    this.#data.set(command, data);
    return data;
  }
}

/** An AppendEntries without entries travels as a heartbeat, and so does its reply unless it is a rejection. */
export function messageOf(to: NodeId, rpc: Rpc, entryEncoder: EntryEncoder, members: ConfState): RpcMessage {
  return Object.assign(envelope(to, rpc, entryEncoder, members), { rpc });
}

function envelope(to: NodeId, rpc: Rpc, entryEncoder: EntryEncoder, members: ConfState): Message {
  const { from } = rpc;
  switch (rpc.type) {
    case 'requestVote':
      return message('MsgVote', { to, from, term: rpc.args.term, index: rpc.args.lastLogIndex, logTerm: rpc.args.lastLogTerm });
    case 'requestVoteReply':
      return message('MsgVoteResp', { to, from, term: rpc.reply.term, reject: !rpc.reply.voteGranted });
    case 'appendEntries': {
      const { term, prevLogIndex: index, prevLogTerm: logTerm, leaderCommit: commit } = rpc.args;
      const entries = entryEncoder.entries(rpc.args.entries, index + 1);
      return message(entries.length === 0 ? 'MsgHeartbeat' : 'MsgApp', { to, from, term, index, logTerm, entries, commit });
    }
    case 'installSnapshot': {
      const { index, term, data } = rpc.args.snapshot;
      const snapshot = { data: entryEncoder.data(data), metadata: { confState: members, index, term } };
      return message('MsgSnap', { to, from, term: rpc.args.term, snapshot });
    }
    case 'installSnapshotReply':
      return message('MsgAppResp', {
        to,
        from,
        term: rpc.reply.term,
        index: rpc.args.snapshot.index,
        reject: rpc.reply.term > rpc.args.term,
      });
    case 'appendEntriesReply': {
      const { term, success } = rpc.reply;
      const { prevLogIndex, entries } = rpc.args;
      if (!success) return message('MsgAppResp', { to, from, term, index: prevLogIndex, reject: true });
      return message(entries.length === 0 ? 'MsgHeartbeatResp' : 'MsgAppResp', { to, from, term, index: prevLogIndex + entries.length });
    }
  }
}
