/** Names the release in the page's HTML, where Help reads it. In a script, it would change the hashed file names with every commit. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

/** Returns a name such as "Flotilla 1.0.0 (0a713633)". The commit is omitted if `root` is not a git checkout. */
export function releaseName(root: string): string {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  // Without this check, git would report the commit of an enclosing repository.
  const git = existsSync(join(root, '.git')) ? spawnSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' }) : undefined;
  return git?.status === 0 ? `Flotilla ${version} (${git.stdout.slice(0, 8)})` : `Flotilla ${version}`;
}

export function versionTag(root: string): Plugin {
  return {
    name: 'version-tag',
    transformIndexHtml: () => [{ tag: 'meta', attrs: { name: 'generator', content: releaseName(root) }, injectTo: 'head' }],
  };
}
