/** Changes to given logs, as the editor makes them. Each result is within the limits of a `logs:` block. */
import type { Index, NodeId, Term } from '#raft';
import { GIVEN_LIMITS, type GivenEntry, type GivenLogs, type GivenRow } from '#sim';
import { highestEntryTermOf, highestTermOf, isTermStated } from './model.ts';
import { isGivenText, rowOf, withDefaultTerms } from './rows.ts';

export type LogsEdit = RowEdit | { readonly type: 'add-node' };

type RowEdit =
  /** An index behind the last entry appends one. */
  | { readonly type: 'set-term'; readonly node: NodeId; readonly index: Index; readonly term: Term }
  /** Sets the command on every copy of the entry; an empty text removes it. */
  | { readonly type: 'set-command'; readonly node: NodeId; readonly index: Index; readonly command: string }
  | { readonly type: 'remove-entry' | 'truncate'; readonly node: NodeId; readonly index: Index }
  | { readonly type: 'set-entries'; readonly node: NodeId; readonly entries: readonly GivenEntry[] }
  | { readonly type: 'set-label'; readonly node: NodeId; readonly label: string }
  | {
      readonly type: 'set-state';
      readonly node: NodeId;
      readonly state: Partial<Pick<GivenRow, 'term' | 'vote' | 'commit' | 'snapshot' | 'down'>>;
    }
  | { readonly type: 'unstate-term'; readonly node: NodeId }
  | { readonly type: 'remove-node'; readonly node: NodeId };

/** Returns undefined if the edit is beyond a limit, or its text cannot be part of a row. */
export function editLogs(logs: GivenLogs, edit: LogsEdit): GivenLogs | undefined {
  const edited =
    edit.type === 'add-node'
      ? withDefaultTerms([...writtenRows(logs), { ...rowOf({ entries: [] }), term: undefined }])
      : applied(logs, edit);
  const isValid = ({ label, entries, term, vote, commit, snapshot = 0 }: GivenRow, at: number, rows: GivenLogs): boolean =>
    entries.length <= GIVEN_LIMITS.entries &&
    entries.every(
      (entry) =>
        isWithin(entry.term, 1, GIVEN_LIMITS.term) && (entry.command === undefined || isGivenText(entry.command, GIVEN_LIMITS.command)),
    ) &&
    (label === undefined || (isGivenText(label, GIVEN_LIMITS.label) && rows.findIndex((row) => row.label === label) === at)) &&
    isWithin(term, 0, GIVEN_LIMITS.term) &&
    isWithin(vote, 0, rows.length) &&
    isWithin(commit, 0, entries.length) &&
    isWithin(snapshot, 0, GIVEN_LIMITS.entries);
  return isWithin(edited.length, 1, GIVEN_LIMITS.nodes) && edited.every(isValid)
    ? edited.map((row, at) =>
        rowOf(withValidLeader({ ...row, snapshot: Math.min(row.snapshot ?? 0, row.commit) }, at + 1, edited.length < logs.length)),
      )
    : undefined;
}

/** A leader runs in a term and has voted for itself. Its indexes are reset if they no longer fit its log or the nodes' numbers. */
function withValidLeader({ leader, ...row }: GivenRow, node: NodeId, isRenumbered: boolean): GivenRow {
  if (leader === undefined || row.down || row.term === 0 || ![0, node].includes(row.vote)) return row;
  const { length } = row.entries;
  const fits =
    Object.values(leader.nextIndex).every((index) => index <= length + 1) &&
    Object.values(leader.matchIndex).every((index) => index <= length);
  return { ...row, leader: fits && !isRenumbered ? leader : { nextIndex: {}, matchIndex: {} } };
}

const isWithin = (value: number, low: number, high: number): boolean => Number.isInteger(value) && value >= low && value <= high;

function applied(logs: GivenLogs, edit: RowEdit): GivenLogs {
  const at = edit.node - 1;
  const row = logs[at];
  if (row === undefined) return logs;
  const { entries, label: _, ...unlabelled } = row;
  const withEntries = (next: readonly GivenEntry[]): GivenLogs =>
    withTerms(
      logs,
      writtenRows(logs).map((each, place) => (place === at ? { ...each, entries: next, commit: Math.min(row.commit, next.length) } : each)),
    );
  switch (edit.type) {
    case 'set-term':
      return entries[edit.index - 1]?.term === edit.term ? logs : withEntries(entries.toSpliced(edit.index - 1, 1, { term: edit.term }));
    case 'remove-entry':
      return withEntries(entries.toSpliced(edit.index - 1, 1));
    case 'truncate':
      return withEntries(entries.slice(0, edit.index - 1));
    case 'set-entries':
      return withEntries(edit.entries);
    case 'set-command': {
      const term = entries[edit.index - 1]?.term;
      const isCopy = (entry: GivenEntry, place: number): boolean => place === edit.index - 1 && entry.term === term;
      const command = edit.command === '' ? {} : { command: edit.command };
      return logs.map((each) => ({
        ...each,
        entries: each.entries.map((entry, place) => (isCopy(entry, place) ? { term: entry.term, ...command } : entry)),
      }));
    }
    case 'set-label':
      return logs.with(at, { ...unlabelled, entries, ...(edit.label !== '' && { label: edit.label }) });
    case 'set-state': {
      // A snapshot covers only committed entries.
      const commit = Math.max(row.commit, edit.state.snapshot ?? 0);
      return withDefaultTerms(writtenRows(logs).map((each, place) => (place === at ? { ...each, commit, ...edit.state } : each)));
    }
    case 'unstate-term':
      return withDefaultTerms(writtenRows(logs).with(at, { ...row, term: undefined }));
    case 'remove-node': {
      const renumbered = (vote: NodeId): NodeId => (vote === edit.node ? 0 : vote > edit.node ? vote - 1 : vote);
      return withTerms(
        logs,
        writtenRows(logs)
          .toSpliced(at, 1)
          .map((each) => ({ ...each, vote: renumbered(each.vote) })),
      );
    }
  }
}

type WrittenRows = Parameters<typeof withDefaultTerms>[0];

/** The rows as their text has them: without the terms that are only defaults. */
function writtenRows(logs: GivenLogs): WrittenRows {
  return logs.map((row, at) => ({ ...row, term: isTermStated(logs, at + 1) ? row.term : undefined }));
}

/** An entry of a term beyond all current ones resets the terms and votes to their defaults. */
function withTerms(before: GivenLogs, after: WrittenRows): GivenLogs {
  const passesAll = highestEntryTermOf(withDefaultTerms(after)) > highestTermOf(before);
  return withDefaultTerms(passesAll ? after.map((row) => ({ ...row, term: undefined, vote: 0 })) : after);
}
