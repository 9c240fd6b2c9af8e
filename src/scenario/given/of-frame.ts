/** The state of a running cluster as given logs. Roles, timers and messages in flight are not part of it. */
import { decodeRequest, nameRequest } from '#node';
import type { Entry } from '#raft';
import type { Frame, GivenEntry, GivenLogs, GivenRow, NodeView } from '#sim';
import { entriesOf, GIVEN_LIMITS } from '#sim';
import { isGivenText, rowOf } from './rows.ts';

/** Why a frame has no such state: it is not a plain cluster, its members have changed, a log is compacted, or it exceeds `GIVEN_LIMITS`. */
export type NoLogsReason = 'not-plain' | 'members' | 'compacted' | 'too-large';

export type FrameLogs = { readonly ok: true; readonly logs: GivenLogs } | { readonly ok: false; readonly reason: NoLogsReason };

/** `given`: the logs that the run started from, whose labels are kept. */
export function logsOfFrame(frame: Frame, given?: GivenLogs): FrameLogs {
  const { nodes } = frame;
  if (frame.regions !== undefined || frame.told !== undefined || nodes.some(({ server }) => server !== undefined))
    return { ok: false, reason: 'not-plain' };
  if (nodes.some(({ log }) => log.snapshot.index > 0)) return { ok: false, reason: 'compacted' };
  const isTooLarge = ({ log, term }: NodeView): boolean => log.length > GIVEN_LIMITS.entries || term > GIVEN_LIMITS.term;
  if (nodes.length > GIVEN_LIMITS.nodes || nodes.some(isTooLarge)) return { ok: false, reason: 'too-large' };
  const hasOtherMembers = ({ health, conf, log }: NodeView): boolean =>
    (health === 'up' && conf.voters.length !== nodes.length) || entriesOf(log).some(({ type }) => type !== 'EntryNormal');
  if (nodes.some(hasOtherMembers)) return { ok: false, reason: 'members' };
  return { ok: true, logs: nodes.map((node, at) => rowOfNode(node, given?.[at]?.label)) };
}

function rowOfNode(node: NodeView, label: string | undefined): GivenRow {
  const entries = entriesOf(node.log).map(givenEntryOf);
  // A crash can keep entries and lose the term that was written after them.
  const term = Math.max(node.term, entries.at(-1)?.term ?? 0);
  const [vote, commit] = [term === node.term ? node.vote : 0, Math.min(node.commit, entries.length)];
  // A node that is about to start for the first time is not down.
  return rowOf({ ...(label !== undefined && { label }), entries, term, vote, commit, down: node.health !== 'up' && node.incarnation > 0 });
}

/** A command that a row cannot express is left out. */
function givenEntryOf({ term, data }: Entry): GivenEntry {
  const op = data && decodeRequest(data)?.op;
  const command = op?.type === 'put' ? `${op.key}=${op.value}` : data && nameRequest(data);
  return command !== undefined && isGivenText(command, GIVEN_LIMITS.command) ? { term, command } : { term };
}
