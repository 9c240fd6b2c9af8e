/** The branches of the user's run while another screen has the stage, for a reload. The tab's save describes that screen's run meanwhile. */
import { attemptNow } from '../attempt.ts';
import type { RunStore } from './kept-runs.ts';

const KEY = 'flotilla/laboratory-branches';
const VERSION = 1;

/** Returns the links to the ends of the branches, latest first. */
export function readSetAsideBranches(storage: RunStore | undefined): readonly string[] {
  const stored = attemptNow(() => JSON.parse(storage?.getItem(KEY) ?? 'null'));
  const links: unknown = stored?.version === VERSION ? stored.branches : undefined;
  return Array.isArray(links) ? links.filter((link) => typeof link === 'string') : [];
}

export function writeSetAsideBranches(storage: RunStore | undefined, branches: readonly string[]): void {
  // If the storage refuses the new branches, those of an earlier run must not remain.
  attemptNow(() => storage?.removeItem(KEY));
  if (branches.length > 0) attemptNow(() => storage?.setItem(KEY, JSON.stringify({ version: VERSION, branches })));
}
