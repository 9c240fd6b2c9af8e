/**
 * Vite plugin: generates the classes of the option `change`, by applying the editor's edits to the source of the built-in programs.
 * Every build that can run a cluster needs it.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const PAPER = resolve(import.meta.dirname, '../../src/features/own-raft/core/paper');
const TABLE = normalizePath(resolve(PAPER, 'changed-classes.ts'));

async function tableSource(): Promise<string> {
  const { RULE_EDITS } = await import('../../src/scenario/course/rule-edits.ts');
  const { CHANGE_NEEDS_SNAPSHOTS } = await import('../../src/sim/variants/rule-change.ts');
  const { edited } = await import('../../src/features/own-raft/core/edit-source.ts');
  const tableOf = (file: string, hasSnapshots: boolean): string => {
    const source = readFileSync(resolve(PAPER, file), 'utf8');
    const base = source.slice(source.indexOf('class Raft'));
    const changes = Object.entries(RULE_EDITS).filter(([id]) => CHANGE_NEEDS_SNAPSHOTS[id as keyof typeof RULE_EDITS] !== !hasSnapshots);
    return `{\n${changes.map(([id, edits]) => `'${id}': ${edited(base, ...edits)}`).join(',\n')}}`;
  };
  return `export const CHANGED_CLASSES = { plain: ${tableOf('raft.ts', false)}, withSnapshots: ${tableOf('raft-with-snapshots.ts', true)} };`;
}

export function changedClasses(): Plugin {
  return { name: 'changed-classes', enforce: 'pre', load: { filter: { id: TABLE }, handler: tableSource } };
}
