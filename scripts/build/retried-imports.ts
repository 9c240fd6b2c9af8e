/**
 * Gives every dynamic import of a worker three tries.
 *
 * Under a service worker, Chromium occasionally aborts the requests of a worker that imports several files at once, even if all of them
 * are stored. It can abort the second try too. The page retries its own imports in src/session/part.ts.
 */
import type { Plugin } from 'vite';

/** The keyword of a dynamic import of another chunk. */
const CHUNK_IMPORT = /\bimport(?=\(["'`]\.\/)/g;

/** This name is as long as the keyword that it replaces, so the source map stays valid. */
const RETRY = '$retry';

/** Each chunk gets its own copy, because an import resolves its path against the module that contains it. */
const RETRY_FUNCTION = `function ${RETRY}(path) {
  const load = () => import(path);
  return load().catch(load).catch(load);
}`;

export function retriedImports(): Plugin {
  return {
    name: 'retried-imports',
    renderChunk(code, { dynamicImports }) {
      if (dynamicImports.length === 0) return null;
      return { code: `${code.replace(CHUNK_IMPORT, () => RETRY)}\n${RETRY_FUNCTION}`, map: null };
    },
  };
}
