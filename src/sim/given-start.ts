/** How a run starts from given logs: what is on each disk, and how the nodes look in frame 0. */
import { encodeGivenEntry, type GivenDisk, type GivenVolatileState, type NodeConfig } from '#node';
import type { NodeId } from '#raft';
import type { NodeView } from './frame.ts';
import { GIVEN_CALLS, type GivenLeader, type GivenLogs, type GivenRow } from './given.ts';

/** Undefined for a node that joins later. An entry without a command takes the command that another row gives it. */
export function givenDiskOf(logs: GivenLogs | undefined, node: NodeId, runsProgram = false): GivenDisk | undefined {
  const row = logs?.[node - 1];
  if (logs === undefined || row === undefined) return undefined;
  const entries = row.entries.map(({ term, command }, at) => {
    const copy = logs.map(({ entries }) => entries[at]).find((entry) => entry?.term === term && entry.command !== undefined);
    return {
      term,
      index: at + 1,
      type: 'EntryNormal',
      data: encodeGivenEntry(at + 1, GIVEN_CALLS + at + 1, command ?? copy?.command),
      typeSet: false,
    } as const;
  });
  const hardState = { term: row.term, vote: row.leader === undefined ? row.vote : node, commit: row.commit };
  return {
    hardState,
    entries,
    ...(row.snapshot && { snapshot: row.snapshot }),
    ...(runsProgram && !row.down && { volatile: volatileStateOf(row, node, logs.length) }),
  };
}

/** The indexes are kept within the leader's log, which the editor may have shortened. */
function volatileStateOf({ commit, entries, leader }: GivenRow, node: NodeId, nodes: number): GivenVolatileState {
  if (leader === undefined) return { commitIndex: commit };
  const peers = Array.from({ length: nodes }, (_, at) => at + 1).filter((peer) => peer !== node);
  const byPeer = (given: GivenLeader['nextIndex'], fallback: number, most: number): GivenLeader['nextIndex'] =>
    Object.fromEntries(peers.map((peer) => [peer, Math.min(given[peer] ?? fallback, most)]));
  const last = entries.length;
  return {
    commitIndex: commit,
    leader: { nextIndex: byPeer(leader.nextIndex, last + 1, last + 1), matchIndex: byPeer(leader.matchIndex, 0, last) },
  };
}

/** The node before its start. One that is down looks as if it had crashed. */
export function givenView(initialNodeView: NodeView, { hardState, entries, snapshot: index = 0 }: GivenDisk, isDown: boolean): NodeView {
  const last = { term: entries.at(-1)?.term ?? 0, index: entries.length };
  const snapshot = { term: entries[index - 1]?.term ?? 0, index };
  return {
    ...initialNodeView,
    ...hardState,
    incarnation: isDown ? 1 : 0,
    stable: last.index,
    durable: { ...initialNodeView.durable, ...hardState, last, snapshot },
    log: { snapshot, buffer: entries.slice(index), length: entries.length - index },
  };
}

/** The node before its start, with the entries that its snapshot covers. The monitors compare those too. */
export function withWholeLog({ view, config }: { readonly view: NodeView; readonly config: NodeConfig }): NodeView {
  const buffer = config.given?.entries ?? [];
  return { ...view, log: { snapshot: { term: 0, index: 0 }, buffer, length: buffer.length } };
}
