/** A program's persistent state on the node's disk: one JSON line for each change. A node worker reads it back after a crash. */
import type { LogChange, SavedState } from '#node';
import type { Disk } from '#wal';
import { changed, commonLength } from './output.ts';

const PATH = 'raft/state.jsonl';

const NOTHING_SAVED: SavedState = { currentTerm: 0, votedFor: null, entries: [] };

export function readSaved(disk: Disk): SavedState {
  const file = disk.read(PATH);
  if (file === undefined) return NOTHING_SAVED;
  const lines = new TextDecoder().decode(file.buffer.subarray(0, file.size)).split('\n').slice(0, -1);
  return lines.reduce((saved, line) => {
    const { currentTerm, votedFor, log, snapshot } = JSON.parse(line) as SavedState & { readonly log: LogChange };
    return { currentTerm, votedFor, entries: changed(saved.entries, log), ...(snapshot && { snapshot }) };
  }, NOTHING_SAVED);
}

/** Makes `next` durable on a disk that holds `previous`. */
export function writeSaved(disk: Disk, previous: SavedState, next: SavedState): void {
  const { currentTerm, votedFor, entries, snapshot } = next;
  const isSameLog = entries === previous.entries && snapshot?.data === previous.snapshot?.data;
  if (currentTerm === previous.currentTerm && votedFor === previous.votedFor && isSameLog) return;
  const common = commonLength(previous.entries, entries);
  const line = JSON.stringify({ currentTerm, votedFor, log: { from: common + 1, entries: entries.slice(common) }, snapshot });
  if (disk.read(PATH) === undefined) disk.create(PATH, 0);
  disk.write(PATH, disk.read(PATH)?.size ?? 0, new TextEncoder().encode(`${line}\n`));
  disk.sync();
}
