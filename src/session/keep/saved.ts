/** What a reload needs to come back: a few hundred bytes in the tab's own storage. */
import type { FrameNumber, VirtualTime } from '#sim';
import { attemptNow } from '../attempt.ts';
import type { RunStore } from './kept-runs.ts';

export interface Saved {
  readonly version: 2;
  /** The fragments that we last put into the address bar; another one there wins over the save. */
  readonly addresses: readonly string[];
  /** The scenario, as a link without a step, or as the name of a kept run: whoever reads it checks it like any link. */
  readonly link: string;
  readonly cursor: FrameNumber;
  readonly head: FrameNumber;
  readonly now: VirtualTime;
  readonly speed: number;
  readonly live: boolean;
  /** Links to the ends of the branches of this run, and then of the runs that were left. Absent in older saves. */
  readonly branches?: readonly string[];
  /** The link to a changed slide's original, at its place. */
  readonly original?: string | undefined;
  /** The screen whose run this is, or the empty string if its name is not known. It is absent for the user's own run. */
  readonly screen?: string | undefined;
}

export interface SaveSlot {
  /** Where runs are kept that are longer than a link may be. Absent: nowhere. */
  readonly runs?: RunStore | undefined;
  read(): Saved | undefined;
  write(saved: Saved): void;
}

const KEY = 'flotilla/session';
const RULE_KEY = 'flotilla/session/rule';
/** Release 1.5.0 stacked rules, and saved each under this prefix and its position, from 1. */
const STACKED_RULE_KEY = 'flotilla/session/';

/** `storage` may refuse anything (private mode, full, switched off): then nothing is kept, and nothing else happens. */
export function saveSlot(storage: RunStore | undefined): SaveSlot {
  return { runs: storage, read: () => readSave(storage, KEY), write: (saved) => writeSave(storage, KEY, saved) };
}

/** The slot of the run that covers the page. It reads only a save that was made at `address`; with undefined, it reads none. */
export function ruleSlot(storage: RunStore | undefined, address: string | undefined): SaveSlot {
  const read = (): Saved | undefined =>
    [readSave(storage, RULE_KEY), ...stackedSaves(storage)].find((saved) => address !== undefined && saved?.addresses.includes(address));
  return { runs: storage, read, write: (saved) => writeSave(storage, RULE_KEY, saved) };
}

function* stackedSaves(storage: RunStore | undefined): Generator<Saved> {
  for (let position = 1; ; position += 1) {
    const saved = readSave(storage, STACKED_RULE_KEY + position);
    if (saved === undefined) return;
    yield saved;
  }
}

function readSave(storage: RunStore | undefined, key: string): Saved | undefined {
  return attemptNow(() => parse(storage?.getItem(key) ?? null));
}

function writeSave(storage: RunStore | undefined, key: string, saved: Saved): void {
  try {
    storage?.setItem(key, JSON.stringify(saved));
  } catch {
    // An outdated save would win over the newer address of a covered run.
    attemptNow(() => storage?.removeItem(key));
  }
}

/** Throws on text that is no JSON. */
function parse(text: string | null): Saved | undefined {
  const saved: unknown = text === null ? undefined : JSON.parse(text);
  return isSaved(saved) ? saved : undefined;
}

export function isSaved(value: unknown): value is Saved {
  if (typeof value !== 'object' || value === null) return false;
  const saved = value as Partial<Record<keyof Saved, unknown>>;
  const addresses: unknown = saved.addresses;
  const texts = Array.isArray(addresses) && [...addresses, saved.link].every((text) => typeof text === 'string');
  const numbers = [saved.cursor, saved.head, saved.now, saved.speed].every((number) => Number.isFinite(number) && Number(number) >= 0);
  const branches: unknown = saved.branches ?? [];
  const links = Array.isArray(branches) && branches.every((text) => typeof text === 'string');
  const hasValidOptions = [saved.original, saved.screen].every((text) => typeof (text ?? '') === 'string');
  return saved.version === 2 && hasValidOptions && texts && numbers && links && typeof saved.live === 'boolean';
}
