/** Adds the manual to the build under manual/, and serves it from the development server. */
import { extname, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { ROOT, readManual } from './markdown.ts';
import { renderManual } from './site.ts';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
};

/** `policy` is the page's Content-Security-Policy, which the manual shares. */
export function manual(policy: string): Plugin {
  return {
    name: 'manual',
    // Tests build other pages with the same configuration.
    apply: ({ root = '.' }) => resolve(root) === ROOT,
    generateBundle() {
      for (const [name, source] of renderManual(readManual(), policy)) this.emitFile({ type: 'asset', fileName: `manual/${name}`, source });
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
