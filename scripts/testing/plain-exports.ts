/**
 * Vitest reaches an import through a getter at every use, and through one more for each index that passes it on (DECISIONS 135). Once a
 * module has run, its exports cannot change, unless they are variables: this puts the values in place of the getters.
 */
import type { Plugin } from 'vite';

/** An export that has no value yet, as in a circle of imports, keeps its getter. V8 gives fixed places to the properties of a prototype. */
const AFTER_MODULE = `
for (const [name, value] of Object.entries(__vite_ssr_exports__)) if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value });
for (const _ in Object.create(__vite_ssr_exports__)) break;`;

export const plainExports = (): Plugin => ({
  name: 'plain-exports',
  enforce: 'post',
  applyToEnvironment: ({ name }) => name !== 'client',
  transform: {
    filter: { id: /\/src\/.*\.ts$/, code: { exclude: /^export (let|var) /m } },
    handler: (code) => ({ code: code + AFTER_MODULE, map: null }),
  },
});
