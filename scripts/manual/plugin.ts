/** Adds the manual to the build under manual/, and serves it from the development server. */
import { readFileSync } from 'node:fs';
import { extname, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { ROOT, readManual } from './markdown.ts';
import { renderManual } from './site.ts';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.gif': 'image/gif',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
};

/** Returns the page's font declarations, with the addresses that its font files have in this build. */
function fontFaces(files: readonly string[]): string {
  const css = readFileSync(resolve(ROOT, 'src/ui/styles/fonts.css'), 'utf8');
  return css.replace(
    /"@fontsource[^"]*\/([^"/]+)\.woff2"/g,
    (_match, name) => `"../${files.find((file) => file.includes(name) && file.endsWith('.woff2'))}"`,
  );
}

/** `policy` is the page's Content-Security-Policy, which the manual shares. */
export function manual(policy: string): Plugin {
  return {
    name: 'manual',
    // Tests build other pages with the same configuration.
    apply: ({ root = '.' }) => resolve(root) === ROOT,
    generateBundle(_options, bundle) {
      const faces = fontFaces(Object.keys(bundle));
      for (const [name, source] of renderManual(readManual(), policy, faces))
        this.emitFile({ type: 'asset', fileName: `manual/${name}`, source });
    },
    configureServer({ middlewares }) {
      middlewares.use(({ url = '' }, response, next) => {
        const match = /^\/manual\/([^?]*)/.exec(url);
        if (match === null) return next();
        // Rendering on each request shows an edit after a reload.
        const name = match[1] || 'index.html';
        const source = renderManual(readManual(), policy).get(name);
        if (source === undefined) response.writeHead(404).end('The manual has no such page.');
        else response.writeHead(200, { 'content-type': CONTENT_TYPES[extname(name)] ?? 'application/octet-stream' }).end(source);
      });
    },
  };
}
