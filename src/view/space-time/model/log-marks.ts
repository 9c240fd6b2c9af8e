/** The marks for what a step does to a node's log: entries that are stored, lost or committed, snapshots and configurations. */
import type { Entry, Index, NodeId } from '#raft';
import { entryAt, type FrameNumber, lastIndexOf, type NodeView, nodeIn } from '#sim';
import { entryLabel, memberWordings } from '../../log/contents.ts';
import type { EntryCell } from '../../log/entry-cell.ts';
import { entryGlyph } from '../../log/rows.ts';
import { hasEntry, isLeader, type NodeChange } from '../../summary/node-change.ts';
import { commitAt } from '../../summary/summary.ts';
import { type Context, hasSlowDisk, hides, maxLetters } from './context.ts';
import type { Detail, DiagramEvent, Mark } from './diagram.ts';
import { positionOf } from './selection.ts';

/** The cells of one kind at an event. */
const MAX_CELLS = 4;

export function logMarks(context: Context, change: NodeChange, detail: Detail): Pick<DiagramEvent, 'marks' | 'note'> {
  const { before, after } = change;
  const words = context.text.spaceTime.note;
  const isRunning = before.health === 'up' && after.health === 'up' && before.incarnation === after.incarnation;
  const common = before.log === after.log ? lastIndexOf(after.log) : lastCommonIndex(before, after);
  const added = isRunning ? entriesAfter(after, common, lastIndexOf(after.log)) : [];
  const lost = entriesAfter(before, common, lastIndexOf(before.log)).filter((entry) => isLost(context, change, entry));
  const commits = isRunning && after.commit > before.commit && !hides(context, 'commits');
  const committed = commits && isLeader(after) ? entriesAfter(after, before.commit, after.commit) : [];
  const addedState = (entry: Entry): EntryCell['state'] => {
    if (commits && entry.index <= after.commit) return 'committed';
    return entry.index <= after.stable || (detail !== 'all' && isStoredSoon(context, change, entry)) ? 'stored' : 'in-memory';
  };
  const fresh = added.filter((entry) => !committed.includes(entry));
  const learnsCommit = commits && committed.length === 0 && (added[0]?.index ?? Number.POSITIVE_INFINITY) > after.commit;
  const snapshots = snapshotMarks(context, change);
  const marks = [
    ...cellMarks(context, committed, () => 'committed'),
    ...snapshots,
    ...cellMarks(context, fresh, addedState),
    ...cellMarks(context, lost, () => 'lost').map((mark) => ({ ...mark, isOverwritten: isRunning })),
    ...(learnsCommit && fresh.length + snapshots.length === 0 ? commitMarks(context, after) : []),
    ...configurationMarks(context, change),
  ];
  if (hides(context, 'logs')) return { marks };
  if (lost.length > 0) return { marks, note: { text: isRunning ? words.overwritten : words.lost, tone: 'bad' } };
  if (committed.length > 0) return { marks, note: { text: words.committed, tone: 'good' } };
  const [first] = fresh;
  return { marks, note: first && isLeader(after) ? { text: words.index(first.index), tone: 'plain' } : undefined };
}

/** Returns the index up to which the log is unchanged, or has been compacted. */
function lastCommonIndex(before: NodeView, after: NodeView): Index {
  let index = Math.min(lastIndexOf(before.log), lastIndexOf(after.log));
  while (index > before.log.snapshot.index) {
    const isSame = index <= after.log.snapshot.index ? index <= before.commit : hasEntry(after, entryAt(before.log, index) as Entry);
    if (isSame) break;
    index -= 1;
  }
  return index;
}

function entriesAfter({ log }: NodeView, index: Index, last: Index): readonly Entry[] {
  const offset = log.snapshot.index;
  return log.buffer.slice(Math.max(0, index - offset), Math.max(0, Math.min(log.length, last - offset)));
}

/** An entry that a snapshot covers is lost only if another one was committed at its index. */
function isLost({ run }: Context, { frame, after }: NodeChange, { index, term }: Entry): boolean {
  return index > after.log.snapshot.index || (commitAt(run, index, frame.number)?.term ?? term) !== term;
}

/** Without the disk writes, an entry counts as stored once a fast disk has written it. */
function isStoredSoon(context: Context, { frame, after }: NodeChange, entry: Entry): boolean {
  if (hasSlowDisk(context, after)) return false;
  return nextWrites(context, after.id, frame.number).some((step) => {
    const node = context.run.frame(step).nodes[after.id - 1];
    return node?.incarnation === after.incarnation && node.stable >= entry.index;
  });
}

/** Returns the steps of a node's next two disk writes within the diagram. The one that is under way may be an earlier one. */
export function nextWrites({ traffic, to }: Context, node: NodeId, step: FrameNumber): readonly FrameNumber[] {
  const writes = traffic.writesOf(node);
  const next = positionOf(writes, step) + 1;
  return writes.slice(next, next + 2).filter((write) => write <= to);
}

/** Returns the entries' cells. If there are too many, it keeps the last ones with commands. */
function cellMarks(context: Context, all: readonly Entry[], stateOf: (entry: Entry) => EntryCell['state']): readonly Mark[] {
  const { text, history } = context;
  const entries = hides(context, 'logs') ? all.filter((entry) => entryGlyph(entry) === 'none') : all;
  const commands = entries.length > MAX_CELLS ? entries.filter((entry) => entryGlyph(entry) !== 'empty') : entries;
  const shown = commands.length > MAX_CELLS ? commands.slice(1 - MAX_CELLS) : commands;
  const cells = (shown.length === 0 ? entries.slice(-1) : shown).map((entry): Mark => {
    const label = entryLabel(text, entry, history, maxLetters(context, 'command'));
    const state = stateOf(entry);
    const name = hides(context, 'terms') ? label : text.marks.lostEntry(entry.index, entry.term, label);
    const term = hides(context, 'terms') ? undefined : entry.term;
    return { type: 'cell', cell: { term, label, state }, index: entry.index, says: text.spaceTime.says.entry[state](name) };
  });
  const omitted = entries.length - cells.length;
  if (omitted === 0) return cells;
  return [...cells, { type: 'word', text: `+${omitted}`, tone: 'plain', says: text.spaceTime.says.moreEntries(omitted) }];
}

function commitMarks(context: Context, { commit, log }: NodeView): readonly Mark[] {
  const term = hides(context, 'terms') ? 0 : (entryAt(log, commit) ?? log.snapshot).term;
  return [{ type: 'commit', term, says: context.text.spaceTime.says.learnsCommit(commit) }];
}

/** A frame's facts belong to the node of its event. */
function snapshotMarks({ text }: Context, { frame, after }: NodeChange): readonly Mark[] {
  if (after.id !== nodeIn(frame)) return [];
  const { says, snapshot } = text.spaceTime;
  return frame.facts.flatMap((fact): readonly Mark[] => {
    if (fact.type !== 'SnapshotTaken' && fact.type !== 'SnapshotInstalled') return [];
    const { index } = fact.snapshot;
    return [{ type: 'snapshot', text: snapshot(index), says: says[fact.type === 'SnapshotTaken' ? 'compacts' : 'installs'](index) }];
  });
}

/** Only the leader's change is marked. The followers have the same entry. */
function configurationMarks({ text }: Context, { before, after }: NodeChange): readonly Mark[] {
  if (before.conf === after.conf || !isLeader(before) || after.health !== 'up') return [];
  const [old] = memberWordings(text, before.conf);
  const [long = ''] = memberWordings(text, after.conf);
  if (old === long) return [];
  const name = `${text.marks.columns.members} ${long}`;
  const isCounted = after.conf.voters.length > 9;
  return [{ type: 'word', text: isCounted ? text.marks.voterCount(after.conf.voters.length) : name, tone: 'plain', says: name }];
}
