/** After a build: writes service-worker.js, which knows every file of that build by name and digest. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { build, type Plugin } from 'vite';
import { NOTICES } from './third-party.ts';

const SOURCE = resolve(import.meta.dirname, '../../src/service-worker.ts');
const NAME = 'service-worker.js';

export function serviceWorker(): Plugin {
  let outDir = '';
  return {
    name: 'service-worker',
    configResolved: ({ root, build: { outDir: folder } }) => {
      outDir = resolve(root, folder);
    },
    writeBundle: { order: 'post', sequential: true, handler: () => write(outDir) },
  };
}

async function write(outDir: string): Promise<void> {
  const files = filesOf(outDir);
  const digests = Object.fromEntries(files.map((file) => [addressOf(file), sha256(readFileSync(join(outDir, file)))]));
  const all = sha256(readFileSync(SOURCE), JSON.stringify(digests)).slice(0, 16);
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    define: { BUILD_FILES: JSON.stringify(digests), BUILD_DIGEST: JSON.stringify(all) },
    build: {
      outDir,
      emptyOutDir: false,
      target: 'es2023',
      rolldownOptions: { input: SOURCE, output: { format: 'iife', entryFileNames: NAME } },
    },
  });
}

/** What a page may ask for: not the maps, which only a developer's tools read, the notices of libraries, the previews for chats, nor this worker itself. */
function filesOf(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && !entry.name.endsWith('.map') && ![NAME, NOTICES].includes(entry.name))
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
    .filter((name) => !name.startsWith('s/'))
    .sort();
}

function addressOf(file: string): string {
  return file === 'index.html' ? './' : file;
}

function sha256(...parts: readonly (Buffer | string)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest('hex');
}
