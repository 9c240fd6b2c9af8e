/** The built-in programs as text that the editor shows and the sandbox runs. */
import { edited } from '../edit-source.ts';
import FILE from './raft.ts?raw';
import FILE_WITH_SNAPSHOTS from './raft-with-snapshots.ts?raw';

/** A user's program has no imports, and exports its class as the default. */
function asProgram(file: string): string {
  return edited(file, ['export class', 'export default class']).replace(/^import type [^;]*;\n+/gm, '');
}

export const PAPER_SOURCE: string = asProgram(FILE);
export const SNAPSHOT_SOURCE: string = asProgram(FILE_WITH_SNAPSHOTS);

/** Returns true if a changed program derives from the built-in one with snapshots. */
export function hasSnapshots(source: string): boolean {
  return /^\s*onInstallSnapshot\s*[(=]/m.test(source);
}
