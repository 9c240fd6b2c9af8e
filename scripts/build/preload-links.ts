/** Vite plugin: lets the page request the scripts that the first picture of a link needs in one round trip. public/first-visit.js reads the lists. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

export function preloadLinks(): Plugin {
  // The script must match the page's attributes, so the page loads a copy with a hashed name. Cached older pages still load the original.
  const source = readFileSync(resolve(import.meta.dirname, '../../public/first-visit.js'), 'utf8');
  const fileName = `first-visit-${createHash('sha256').update(source).digest('hex').slice(0, 8)}.js`;
  return {
    name: 'preload-links',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName, source });
    },
    transformIndexHtml: {
      order: 'post',
      handler(html, { bundle = {} }) {
        const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
        const lists = {
          links: filesFor(chunks, /\/(keep\/link-codec|stage\/scene-loader|state\/preset-beats)\.tsx?$/),
          presets: filesFor(chunks, /\.raft\?raw&played$/),
          fonts: Object.keys(bundle).filter((name) => name.endsWith('.woff2')),
        };
        const attributes = Object.entries(lists).map(([name, files]) => `data-${name}="${files.map((file) => basename(file)).join(' ')}"`);
        // A policy in a meta element stops the preload scanner, so files named after the blocking script would wait for it.
        const [first = ''] = /<script type="module".*?<\/script>(?:\s*<link rel="modulepreload".*?>)*/.exec(html) ?? [];
        const [, styles = ''] = /<link rel="stylesheet" crossorigin href="(.*?)"/.exec(html) ?? [];
        const early = [
          // Requested after the large scripts, the blocking script would wait for a free thread to parse it.
          `<link rel="preload" as="script" href="./${fileName}">`,
          first,
          `<link rel="preload" as="style" crossorigin href="${styles}">`,
        ].join('\n    ');
        return html
          .replace(first, '')
          .replace('<script src="./first-visit.js"', `${early}\n    <script src="./${fileName}" ${attributes.join(' ')}`);
      },
    },
  };
}

/** Returns the files of the matching modules and of their imports, without the first script. */
function filesFor(chunks: readonly Rolldown.OutputChunk[], modules: RegExp): readonly string[] {
  const needed = new Set(
    chunks.filter(({ moduleIds, facadeModuleId }) => [facadeModuleId ?? '', ...moduleIds].some((id) => modules.test(id))),
  );
  if (needed.size === 0) throw new Error(`The build has no module that matches ${modules}.`);
  for (const { imports } of needed) for (const chunk of chunks) if (imports.includes(chunk.fileName) && !chunk.isEntry) needed.add(chunk);
  return [...needed].map(({ fileName }) => fileName);
}
