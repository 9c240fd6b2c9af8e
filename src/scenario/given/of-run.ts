/**
 * The logs of an open run, for questions about what can still happen in it. Unlike in given logs, a crashed node can restart, so it
 * counts as running. The answers assume Raft's own rules.
 */
import { entryAt, type Flight, type Frame, type GivenLogs, hasUnsavedState, type NodeView, nodeOf } from '#sim';
import { electableOf } from './elections.ts';
import { logsOfFrame, type NoLogsReason } from './of-frame.ts';

/** `in-flight`: a message could change the answer. `stale-role`: so could a leader or a candidate whose log could not win again. */
type NoVerdictReason = NoLogsReason | 'in-flight' | 'unsaved' | 'faulty-disk' | 'stale-role';

type RunLogs = { readonly ok: true; readonly logs: GivenLogs } | { readonly ok: false; readonly reason: NoVerdictReason };

/** `given`: the logs that the run started from. */
export function logsOfRun(frame: Frame, given?: GivenLogs): RunLogs {
  const state = logsOfFrame(frame, given);
  if (!state.ok) return state;
  const { nodes, flights } = frame;
  if (nodes.some(({ faults }) => faults.beyondModel || faults.lost || faults.damaged)) return { ok: false, reason: 'faulty-disk' };
  if (flights.some((flight) => changesLog(flight, frame))) return { ok: false, reason: 'in-flight' };
  if (nodes.some(hasUnsavedState)) return { ok: false, reason: 'unsaved' };
  const logs = state.logs.map((row) => ({ ...row, down: false }));
  const electable = electableOf(logs);
  if (nodes.some((node) => !electable.includes(node.id) && mayLead(node, frame))) return { ok: false, reason: 'stale-role' };
  return { ok: true, logs };
}

function changesLog({ status, message }: Flight, { nodes }: Frame): boolean {
  const receiver = nodeOf(nodes, message.to);
  if (status === 'lost' || receiver === undefined) return false;
  if (message.type === 'MsgProp') return true;
  if (message.term < receiver.term) return false;
  return message.type === 'MsgSnap' || message.entries.some(({ index, term }) => entryAt(receiver.log, index)?.term !== term);
}

/** True for a leader, and for a candidate that holds a vote which it got with other logs. */
function mayLead({ id, term, health, state }: NodeView, { nodes }: Frame): boolean {
  if (health !== 'up') return false;
  // A voter in a later term no longer shows whom it voted for.
  const mayHaveVoted = (voter: NodeView): boolean => voter.term > term || (voter.term === term && voter.vote === id);
  return state === 'StateLeader' || (state === 'StateCandidate' && 2 * nodes.filter(mayHaveVoted).length > nodes.length);
}
