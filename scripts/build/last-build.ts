/**
 * Skips a build whose result is already in dist/. A finished build records one digest of its inputs and one of dist/, and both must
 * still match. So an interrupted build, or one that was made in another way, is never mistaken for the recorded one.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PREVIEW_FOLDER } from './previews-plugin.ts';
import { releaseName } from './version.ts';

/** The files and folders of the project that the build reads. */
const SOURCES = [
  ...['src', 'public', 'docs', 'recordings', 'scripts'],
  ...['index.html', 'README.md', 'LICENSE', 'package.json', 'package-lock.json', 'tsconfig.json', 'vite.config.ts'],
];
const VARIABLES = ['SITE', 'NODE_ENV'];
const RECORD = 'node_modules/.cache/flotilla-last-build';

/** Tools write to these folders while they run. */
const isCache = (path: string): boolean => /^node_modules\/\.(cache|vite)/.test(path);

/** Runs `build` unless dist/ already holds its result. Returns true if it ran. */
export async function buildIfChanged(root: string, env: NodeJS.ProcessEnv, build: () => Promise<unknown>): Promise<boolean> {
  const record = join(root, RECORD);
  const inputs = inputsDigest(root, env);
  const state = (): string => `${inputs} ${outputDigest(root)}`;
  if (existsSync(record) && readFileSync(record, 'utf8') === state()) return false;
  await build();
  // If a file changed meanwhile, the build may have read either version.
  const isConsistent = inputsDigest(root, env) === inputs;
  mkdirSync(dirname(record), { recursive: true });
  writeFileSync(record, isConsistent ? state() : '');
  return true;
}

function inputsDigest(root: string, env: NodeJS.ProcessEnv): string {
  const sources = SOURCES.flatMap((path) => filesAt(root, path));
  // The installed packages are too large to read at every start.
  const packages = filesAt(root, 'node_modules', isCache).map((path) => {
    const { size, mtimeMs } = statSync(join(root, path));
    return [path, size, mtimeMs];
  });
  const settings = [releaseName(root), ...VARIABLES.map((name) => env[name])];
  return sha256(JSON.stringify([contentDigest(root, sources), packages, settings]));
}

/** The previews are added after the build. */
function outputDigest(root: string): string {
  const files = filesAt(root, 'dist', (path) => path === `dist/${PREVIEW_FOLDER}`);
  return contentDigest(root, files);
}

function contentDigest(root: string, paths: readonly string[]): string {
  return sha256(JSON.stringify(paths.map((path) => [path, sha256(readFileSync(join(root, path)))])));
}

/** Returns the file at `path`, or all files below it, as sorted paths from `root`. Links to folders inside it are not followed. */
function filesAt(root: string, path: string, isSkipped: (path: string) => boolean = () => false): readonly string[] {
  const isFile = (file: string): boolean => statSync(join(root, file), { throwIfNoEntry: false })?.isFile() === true;
  const filesIn = (folder: string): readonly string[] =>
    readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
      const child = `${folder}/${entry.name}`;
      if (isSkipped(child)) return [];
      if (entry.isDirectory()) return filesIn(child);
      return entry.isFile() || isFile(child) ? [child] : [];
    });
  if (!existsSync(join(root, path))) return [];
  return isFile(path) ? [path] : filesIn(path).toSorted();
}

function sha256(content: Buffer | string): string {
  return createHash('sha256').update(content).digest('hex');
}
