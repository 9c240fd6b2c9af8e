/** Between the tabs that show one run: who writes it tells its saves, and its run where that is kept under a name. A chunk with the codec; see links.ts. */

import { attemptNow } from '../attempt.ts';
import type { Screens } from '../state/screens.ts';
import type { Lease } from '../workers/lease.ts';
import { keepRun, keptRun } from './kept-runs.ts';
import { isSaved, type Saved, type SaveSlot } from './saved.ts';
import { writeSetAsideBranches } from './set-aside-branches.ts';

const CHANNEL = 'flotilla/saves';

interface Letter {
  readonly id: string;
  readonly saved: Saved;
  /** The long run that the save names; absent when it was told before. */
  readonly run?: { readonly name: string; readonly link: string };
}

/** Listens for as long as the page lives. Gives what tells of a save. */
export function saveLine(own: SaveSlot, lease: Lease, storedAddress?: Screens['storedAddress']): (saved: Saved) => void {
  const channel = attemptNow(() => new BroadcastChannel(CHANNEL));
  if (channel === undefined) return () => {};
  channel.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (lease.isMine() || !isLetter(data) || data.id !== lease.id()) return;
    if (data.run !== undefined && own.runs !== undefined) keepRun(own.runs, data.run.name, data.run.link);
    keepToldSave(data.saved, own, storedAddress);
  };
  let told = '';
  return (saved) => {
    const run = keptRun(saved.link, own.runs);
    const isNew = run !== undefined && run.link !== told;
    if (isNew) told = run.link;
    const letter: Letter = { id: lease.id(), saved, ...(isNew ? { run } : {}) };
    channel.postMessage(letter);
  };
}

/** The two tabs may be on different screens. A run of the user's replaces only the user's, and a screen's run only that screen's. */
function keepToldSave(told: Saved, own: SaveSlot, storedAddress: Screens['storedAddress'] | undefined): void {
  const kept = own.read() ?? told;
  const isSameOwner = told.screen === kept.screen;
  // This tab has an address of its own. The disks belong to the run that the other tab shows.
  own.write(isSameOwner ? { ...told, addresses: kept.addresses } : { ...kept, live: false });
  if (told.screen !== undefined || storedAddress === undefined || storedAddress.get() === null) return;
  // This tab has set the user's run aside, and the other tab has gone on with it.
  storedAddress.set(addressOf(told));
  writeSetAsideBranches(own.runs, told.branches ?? []);
}

function addressOf({ link, cursor }: Saved): string {
  return /[?&]step=/.test(link) ? link : `${link}${link.includes('?') ? '&' : '?'}step=${cursor}`;
}

function isLetter(value: unknown): value is Letter {
  if (typeof value !== 'object' || value === null) return false;
  const { id, saved, run } = value as Partial<Record<keyof Letter, unknown>>;
  return typeof id === 'string' && isSaved(saved) && (run === undefined || isRun(run));
}

function isRun(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { name, link } = value as Partial<Record<keyof NonNullable<Letter['run']>, unknown>>;
  return typeof name === 'string' && typeof link === 'string';
}
