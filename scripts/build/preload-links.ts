/** Vite plugin: lets the page request the scripts that the first picture of a link needs in one round trip. public/first-visit.js reads the lists. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { ENGINE, VIEWS } from './chunk-groups.ts';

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
          views: [chunkNamed(chunks, VIEWS).fileName],
        };
        const attributes = Object.entries(lists).map(([name, files]) => `data-${name}="${files.map((file) => basename(file)).join(' ')}"`);
        // A policy in a meta element stops the preload scanner, so files named after the blocking script would wait for it.
        const [first = ''] = /<script type="module".*?<\/script>(?:\s*<link rel="modulepreload".*?>)*/.exec(html) ?? [];
        const [, styles = ''] = /<link rel="stylesheet" crossorigin href="(.*?)"/.exec(html) ?? [];
        // Over HTTP/1.1 a browser requests only six files at once, so these are in the order of their urgency.
        const early = [
          `<link rel="preload" as="script" href="./${fileName}">`,
          `<link rel="preload" as="style" crossorigin href="${styles}">`,
          withEngineFirst(first, chunks),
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

/** Makes the engine a script of its own, which the browser runs without waiting for the views. */
function withEngineFirst(tags: string, chunks: readonly Rolldown.OutputChunk[]): string {
  const engine = chunkNamed(chunks, ENGINE);
  const view = engine.moduleIds.find((id) => /\/src\/view\/|\.tsx$|\/react-dom\//.test(id));
  if (view !== undefined) throw new Error(`src/page-session.ts must not import ${view}, because a link would wait for it.`);
  const otherTags = tags.split(/\n\s*/).filter((tag) => !tag.includes(engine.fileName));
  return [`<script type="module" crossorigin src="./${engine.fileName}"></script>`, ...otherTags].join('\n    ');
}

/** Returns the files of the matching modules and of their imports, without those that every page loads. */
function filesFor(chunks: readonly Rolldown.OutputChunk[], modules: RegExp): readonly string[] {
  const matching = chunks.filter(({ moduleIds, facadeModuleId }) => [facadeModuleId ?? '', ...moduleIds].some((id) => modules.test(id)));
  if (matching.length === 0) throw new Error(`The build has no module that matches ${modules}.`);
  const initial = withImports(
    chunks,
    chunks.filter(({ isEntry }) => isEntry),
  );
  return withImports(chunks, matching).filter((file) => !initial.includes(file));
}

function withImports(chunks: readonly Rolldown.OutputChunk[], roots: readonly Rolldown.OutputChunk[]): readonly string[] {
  const needed = new Set(roots);
  for (const { imports } of needed) for (const chunk of chunks) if (imports.includes(chunk.fileName)) needed.add(chunk);
  return [...needed].map(({ fileName }) => fileName);
}
