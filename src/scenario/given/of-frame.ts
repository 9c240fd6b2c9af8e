/** The state of a running cluster as given logs. Roles, timers and messages in flight are not part of it. */
import { decodeRequest, nameRequest } from '#node';
import type { Entry } from '#raft';
import type { Frame, GivenEntry, GivenLogs, GivenRow, NodeView } from '#sim';
import { entriesOf, GIVEN_LIMITS, lastIndexOf } from '#sim';
import { isGivenText, rowOf } from './rows.ts';

/** Why a frame has no such state: it is not a plain cluster, its members have changed, a log is compacted, or it exceeds `GIVEN_LIMITS`. */
export type NoLogsReason = 'not-plain' | 'members' | 'compacted' | 'too-large';

type FrameLogs = { readonly ok: true; readonly logs: GivenLogs } | { readonly ok: false; readonly reason: NoLogsReason };

/** `given`: the logs that the run started from, whose labels are kept. They also supply the entries that a snapshot of theirs covers. */
export function logsOfFrame(frame: Frame, given?: GivenLogs): FrameLogs {
  const { nodes } = frame;
  if (frame.regions !== undefined || frame.told !== undefined || nodes.some(({ server }) => server !== undefined))
    return { ok: false, reason: 'not-plain' };
  const covered = nodes.map((node) => coveredEntries(node, given));
  if (covered.includes(undefined)) return { ok: false, reason: 'compacted' };
  const isTooLarge = ({ log, term }: NodeView): boolean => lastIndexOf(log) > GIVEN_LIMITS.entries || term > GIVEN_LIMITS.term;
  if (nodes.length > GIVEN_LIMITS.nodes || nodes.some(isTooLarge)) return { ok: false, reason: 'too-large' };
  const hasOtherMembers = ({ health, conf, log }: NodeView): boolean =>
    (health === 'up' && conf.voters.length !== nodes.length) || entriesOf(log).some(({ type }) => type !== 'EntryNormal');
  if (nodes.some(hasOtherMembers)) return { ok: false, reason: 'members' };
  return { ok: true, logs: nodes.map((node, at) => rowOfNode(node, covered[at] ?? [], given?.[at]?.label)) };
}

/** Returns the entries behind a node's snapshot, if a given snapshot covers them. */
function coveredEntries({ log }: NodeView, given: GivenLogs | undefined): readonly GivenEntry[] | undefined {
  const { index, term } = log.snapshot;
  return index === 0
    ? []
    : given?.find(({ entries, snapshot = 0 }) => snapshot >= index && entries[index - 1]?.term === term)?.entries.slice(0, index);
}

function rowOfNode(node: NodeView, covered: readonly GivenEntry[], label: string | undefined): GivenRow {
  const entries = [...covered, ...entriesOf(node.log).map(givenEntryOf)];
  const snapshot = covered.length;
  // A crash can keep entries and lose the term that was written after them.
  const term = Math.max(node.term, entries.at(-1)?.term ?? 0);
  const [vote, commit] = [term === node.term ? node.vote : 0, Math.max(snapshot, Math.min(node.commit, entries.length))];
  // A node that is about to start for the first time is not down.
  return rowOf({
    ...(label !== undefined && { label }),
    entries,
    term,
    vote,
    commit,
    snapshot,
    down: node.health !== 'up' && node.incarnation > 0,
  });
}

/** A command that a row cannot express is left out. */
function givenEntryOf({ term, data }: Entry): GivenEntry {
  const op = data && decodeRequest(data)?.op;
  const command = op?.type === 'put' ? `${op.key}=${op.value}` : data && nameRequest(data);
  return command !== undefined && isGivenText(command, GIVEN_LIMITS.command) ? { term, command } : { term };
}
