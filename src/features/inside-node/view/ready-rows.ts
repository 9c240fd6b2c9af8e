/** A Ready as a checklist, in the order in which this node handles it. */

import type { Entry, Index, Message, MessageType } from '#raft';
import type { EntryCell } from '#view/log';
import type { Loop, ReadyProgress, TracedReady } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';
import { entryLabel } from './entry-label.ts';

type RowStatus = keyof InsideText['inside']['ready']['status'];

export interface Chip {
  readonly label: string;
  readonly message?: Message | undefined;
  /** An entry is drawn as its index and its cell. Its label is then only for the Text view. */
  readonly entry?: Entry;
  readonly state?: EntryCell['state'] | undefined;
  /** Pixels. The default is the width of the label. */
  readonly width?: number;
}

export interface ReadyRow {
  readonly name: string;
  readonly chips: readonly Chip[];
  /** Replaces the chips where they do not fit. */
  readonly summary?: string;
  readonly status: RowStatus;
}

export const STATUS_TONES: Readonly<Record<RowStatus, 'empty' | 'open' | 'busy' | 'done' | 'lost'>> = {
  none: 'empty',
  idle: 'empty',
  waits: 'open',
  written: 'busy',
  syncing: 'busy',
  applying: 'busy',
  sent: 'done',
  synced: 'done',
  needsNoSync: 'done',
  applied: 'done',
  passed: 'done',
  called: 'done',
  notSynced: 'lost',
  notDone: 'lost',
};

const AFTER_CRASH: Partial<Record<RowStatus, RowStatus>> = {
  waits: 'notDone',
  applying: 'notDone',
  written: 'notSynced',
  syncing: 'notSynced',
};

/** `savedCommit` is the commit index on the disk of a node that is down, and undefined while the node runs. */
export function readyRows(loop: Loop, isAsync: boolean, savedCommit: Index | undefined, text: InsideText): readonly ReadyRow[] {
  const { current } = loop;
  const advance: ReadyRow = {
    name: 'Advance()',
    chips: [],
    status: current === undefined ? 'idle' : current.isAdvanced ? 'called' : 'waits',
  };
  const fields = current === undefined ? NO_READY : fieldRows(current, isAsync, text);
  const rows = [...fields, ...(isAsync ? threadRows(loop, text) : [advance])];
  if (savedCommit === undefined) return rows;
  // A new commit index needs no fsync, so a crash can lose it after its Ready is done.
  const isCommitLost = (current?.ready.hardState?.commit ?? 0) > savedCommit;
  const afterCrash: typeof AFTER_CRASH = isCommitLost ? { ...AFTER_CRASH, needsNoSync: 'notSynced' } : AFTER_CRASH;
  return rows.map((each) => ({ ...each, status: afterCrash[each.status] ?? each.status }));
}

function row(name: string, chips: readonly Chip[], status: RowStatus): ReadyRow {
  return { name, chips, status: chips.length === 0 ? 'none' : status };
}

const NO_READY = ['Snapshot', 'Entries', 'HardState', 'Messages', 'CommittedEntries'].map((name) => row(name, [], 'none'));

function fieldRows(current: ReadyProgress, isAsync: boolean, text: InsideText): readonly ReadyRow[] {
  const { ready, early, late, sent, save } = current;
  const { snapshot, hardState, committedEntries, readStates } = ready;
  const words = text.inside.ready;
  const saved = save === 'waits' ? save : isAsync ? 'passed' : current.flush === 0 ? 'needsNoSync' : save;
  const isApplied = current.applied >= (committedEntries.at(-1)?.index ?? 0);
  const hasEarlyRow = early.length > 0 || (late.length === 0 && current.sendsFirst);
  const entryRow = (name: string, entries: readonly Entry[], status: RowStatus, state: EntryCell['state']): ReadyRow => ({
    ...row(
      name,
      entries.map((entry) => ({ label: text.marks.copies.about(text.marks.entry(entry.index), entryLabel(entry, text)), entry, state })),
      status,
    ),
    summary: rangeOf(entries),
  });
  const reads = readStates.map(({ index }) => ({ label: words.readIndex(index) }));
  return [
    ...(hasEarlyRow ? [messageRow(early, sent >= early.length)] : []),
    row('Snapshot', snapshot ? [{ label: words.upTo(snapshot.metadata.index) }] : [], saved),
    entryRow('Entries', ready.entries, saved, save === 'synced' ? 'stored' : 'in-memory'),
    {
      ...row('HardState', hardState ? [{ label: words.hardState(hardState) }] : [], saved),
      summary: hardState ? words.briefHardState(hardState) : '',
    },
    ...(late.length > 0 || !hasEarlyRow ? [messageRow(late, sent >= early.length + late.length)] : []),
    entryRow('CommittedEntries', committedEntries, !isApplied ? 'waits' : isAsync ? 'passed' : 'applied', 'committed'),
    ...(reads.length > 0 ? [row('ReadStates', reads, current.hasPassedReads ? 'passed' : 'waits')] : []),
  ];
}

function messageRow(messages: readonly Message[], isSent: boolean): ReadyRow {
  const chips = messages.map((message) => ({ label: `${message.type} → ${message.to}`, message }));
  const all = row('Messages', chips, isSent ? 'sent' : 'waits');
  const type = messages[0]?.type;
  if (type !== undefined && messages.length === 1) return { ...all, summary: type.replace('Msg', '') };
  return messages.length > 1 && messages.every((each) => each.type === type) ? { ...all, summary: `${messages.length} × ${type}` } : all;
}

function threadRows({ appending, applying }: Loop, { inside }: InsideText): readonly ReadyRow[] {
  const thread = (name: string, type: MessageType, work: readonly TracedReady[], status: RowStatus): ReadyRow => {
    const messages = work.flatMap(({ ready }) => ready.messages.filter((message) => message.type === type));
    const chips = messages.map(({ entries }) => ({ label: `${type} ${rangeOf(entries)}`.trim() }));
    const summary = rangeOf(messages.flatMap(({ entries }) => entries)) || 'fsync';
    return { name, chips, summary, status: chips.length === 0 ? 'idle' : status };
  };
  return [
    thread(inside.ready.appendThread, 'MsgStorageAppend', appending, 'syncing'),
    thread(inside.ready.applyThread, 'MsgStorageApply', applying, 'applying'),
  ];
}

function rangeOf(entries: readonly Entry[]): string {
  return [...new Set([entries[0]?.index, entries.at(-1)?.index])].join('–');
}
