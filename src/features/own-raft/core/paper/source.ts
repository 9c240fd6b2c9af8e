/** The built-in program as text that the editor shows and the sandbox runs. */
import FILE from './raft.ts?raw';

/** A user's program has no imports, and exports its class as the default. */
export const PAPER_SOURCE: string = FILE.replace(/^import type .*\n+/gm, '').replace('export class', 'export default class');
