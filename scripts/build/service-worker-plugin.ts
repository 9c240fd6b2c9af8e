/** After a build: marks its HTML files and writes service-worker.js, which knows every file of that build by name and digest. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { build, type Plugin } from 'vite';
import { PREVIEW_FOLDER } from './previews-plugin.ts';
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
    writeBundle: { order: 'post', sequential: true, handler: () => writeServiceWorker(outDir) },
  };
}

export async function writeServiceWorker(outDir: string): Promise<void> {
  const files = filesOf(outDir);
  const digests = () => Object.fromEntries(files.map((file) => [addressOf(file), sha256(readFileSync(join(outDir, file)))]));
  const id = sha256(readFileSync(SOURCE), JSON.stringify(digests())).slice(0, 16);
  for (const file of files.filter((name) => name.endsWith('.html'))) mark(join(outDir, file), `${id}:${addressOf(file)}:`);
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    define: { BUILD_FILES: JSON.stringify(digests()), BUILD_DIGEST: JSON.stringify(id) },
    build: {
      outDir,
      emptyOutDir: false,
      target: 'es2024',
      rolldownOptions: { input: SOURCE, output: { format: 'iife', entryFileNames: NAME } },
    },
  });
}

/** The worker recognises an HTML file by this mark, which survives a host's minifier or added analytics. */
function mark(path: string, content: string): void {
  const html = readFileSync(path, 'utf8');
  if (!html.includes('</head>')) throw new Error(`${path} has no </head> for the build's mark.`);
  writeFileSync(path, html.replace('</head>', `<meta name="flotilla-build" content="${content}"></head>`));
}

/** What a page may ask for: not the maps, which only a developer's tools read, the notices of libraries, the previews for chats, nor this worker itself. */
function filesOf(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && !entry.name.endsWith('.map') && ![NAME, NOTICES].includes(entry.name))
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
    .filter((name) => !name.startsWith(`${PREVIEW_FOLDER}/`))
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
