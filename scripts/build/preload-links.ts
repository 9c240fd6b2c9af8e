/** Vite plugin: lets the page request the scripts that the first picture of a link needs in one round trip. public/first-visit.js reads the lists. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { ENGINE, firstChunks, withImports } from './chunk-groups.ts';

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
          links: filesFor(chunks, /\/keep\/link-codec\.ts$/),
          packed: filesFor(chunks, /\/keep\/(link-codec|packed-links)\.ts$/),
          reader: filesFor(chunks, /\/keep\/(link-codec|packed-links|scenario-files)\.ts$/),
          presets: filesFor(chunks, /\.raft\?raw&played$/),
        };
        checkFirstChunks(chunks);
        const attributes = Object.entries(lists).map(([name, files]) => `data-${name}="${files.map((file) => basename(file)).join(' ')}"`);
        // A policy in a meta element stops the preload scanner, so files named after the blocking script would wait for it.
        const [first = ''] = /<script type="module".*?<\/script>(?:\s*<link rel="modulepreload".*?>)*/.exec(html) ?? [];
        const [, styles = ''] = /<link rel="stylesheet" crossorigin href="(.*?)"/.exec(html) ?? [];
        // Over HTTP/1.1 a browser requests only six files at once, so these are in the order of their urgency.
        const early = [
          `<link rel="preload" as="script" href="./${fileName}">`,
          `<link rel="preload" as="style" crossorigin href="${styles}">`,
          ...scriptTags(chunks),
        ].join('\n    ');
        return html
          .replace(first, '')
          .replace('<script src="./first-visit.js"', `${early}\n    <script src="./${fileName}" ${attributes.join(' ')}`);
      },
    },
  };
}

function chunkNamed(chunks: readonly Rolldown.OutputChunk[], name: string): Rolldown.OutputChunk {
  const chunk = chunks.find((each) => each.name === name);
  if (chunk === undefined) throw new Error(`The build has no file ${name}.`);
  return chunk;
}

/** Throws if an import has put code in front of a link's picture that is meant to come later. */
function checkFirstChunks(chunks: readonly Rolldown.OutputChunk[]): void {
  const find = (among: readonly Rolldown.OutputChunk[], pattern: RegExp): string | undefined =>
    among.flatMap(({ moduleIds }) => moduleIds).find((id) => pattern.test(id));
  const opening = chunks.filter(({ name }) => [ENGINE, 'links', 'packed-links'].includes(name));
  const view = find(withImports(chunks, opening), /\/src\/view\/|\.tsx$|\/react-dom\//);
  if (view !== undefined) throw new Error(`The code that opens a link must not import ${view}, because the link would wait for it.`);
  const multiRaft = find(firstChunks(chunks), /\/src\/(sim\/world|node\/local-host)\.ts$/);
  if (multiRaft !== undefined) throw new Error(`The first page must not use ${multiRaft}, which brings all of Multi-Raft with it.`);
}

/** The engine comes first, as a script of its own that runs without the views. The largest of the other files takes longest, and follows. */
function scriptTags(chunks: readonly Rolldown.OutputChunk[]): readonly string[] {
  const engine = chunkNamed(chunks, ENGINE);
  const largestFirst = firstChunks(chunks).toSorted((a, b) => b.code.length - a.code.length);
  return [...new Set([...withImports(chunks, [engine]), ...largestFirst])].map((chunk) =>
    chunk === engine || chunk.isEntry
      ? `<script type="module" crossorigin src="./${chunk.fileName}"></script>`
      : `<link rel="modulepreload" crossorigin href="./${chunk.fileName}">`,
  );
}

/** Returns the files of the matching modules and of their imports, without those that every page loads. */
function filesFor(chunks: readonly Rolldown.OutputChunk[], modules: RegExp): readonly string[] {
  const matching = chunks.filter(({ moduleIds, facadeModuleId }) => [facadeModuleId ?? '', ...moduleIds].some((id) => modules.test(id)));
  if (matching.length === 0) throw new Error(`The build has no module that matches ${modules}.`);
  const initial = firstChunks(chunks);
  return withImports(chunks, matching).flatMap((chunk) => (initial.includes(chunk) ? [] : [chunk.fileName]));
}
