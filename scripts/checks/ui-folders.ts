/** The order of the folders of src/ui (the map in docs/architecture.md). Imports only point down. */

/** From the bottom to the top. The modules directly in src/ui are supported imports, and count as `state`. */
export const UI_FOLDERS: readonly string[] = [
  'styles',
  'state',
  'controls',
  'pictures',
  'files',
  'actions',
  'stage',
  'playback',
  'compare',
  'panels',
  'course',
  'app',
  'kit',
];

/** The modules that say which screen or lesson is open. The stage learns what it needs from its scene. */
const PAGE_STATE = ['#page/route.ts', '#page/address.ts', 'src/ui/state/open-lesson.ts', 'src/ui/state/presenting.ts'];

function folderOf(path: string): string {
  return /^src\/ui\/([^/]+)\//.exec(path)?.[1] ?? 'state';
}

/**
 * Returns what is wrong with an import in src/ui. `target` is a path from the project's root, or an alias.
 * A type may come from a higher folder, except in the stage.
 */
export function uiImportProblem(path: string, target: string, isTypeOnly: boolean): string | undefined {
  const [from, to] = [folderOf(path), folderOf(target)];
  if (!UI_FOLDERS.includes(from)) return `${path}: src/ui/${from} is not in the map of docs/architecture.md.`;
  if (from === 'stage' && PAGE_STATE.includes(target)) return `${path}: the stage may not read ${target}. Add a field to StageScene.`;
  if (!target.startsWith('src/ui/') || (isTypeOnly && from !== 'stage')) return undefined;
  return UI_FOLDERS.indexOf(to) > UI_FOLDERS.indexOf(from)
    ? `${path}: ${from} may not import from ${to}, which stands above it.`
    : undefined;
}
