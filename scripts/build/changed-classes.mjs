/**
 * Vite plugin: generates the classes of the option `change`, by applying the editor's edits to the source of the built-in programs.
 * Every build that can run a cluster needs it. It is JavaScript, because scripts that Node runs directly use it too.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { normalizePath, runnerImport } from 'vite';

const SOURCE = resolve(import.meta.dirname, '../../src');
const PAPER = `${SOURCE}/features/own-raft/core/paper`;
const TABLE = normalizePath(resolve(PAPER, 'changed-classes.ts'));

const importSource = async (path) => (await runnerImport(resolve(SOURCE, path), { configFile: false, logLevel: 'error' })).module;

async function tableSource() {
  const [{ RULE_EDITS }, { CHANGE_NEEDS_SNAPSHOTS }, { edited }] = await Promise.all(
    ['scenario/course/rule-edits.ts', 'sim/variants/rule-change.ts', 'features/own-raft/core/edit-source.ts'].map(importSource),
  );
  const tableOf = (file, hasSnapshots) => {
    const source = readFileSync(resolve(PAPER, file), 'utf8');
    const base = source.slice(source.indexOf('class Raft'));
    const changes = Object.entries(RULE_EDITS).filter(([id]) => CHANGE_NEEDS_SNAPSHOTS[id] !== !hasSnapshots);
    return `{\n${changes.map(([id, edits]) => `'${id}': ${edited(base, ...edits)}`).join(',\n')}}`;
  };
  return `export const CHANGED_CLASSES = { plain: ${tableOf('raft.ts', false)}, withSnapshots: ${tableOf('raft-with-snapshots.ts', true)} };`;
}

export function changedClasses() {
  return { name: 'changed-classes', enforce: 'pre', load: { filter: { id: TABLE }, handler: tableSource } };
}
