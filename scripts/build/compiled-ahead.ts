/**
 * Vite plugin: the first files say that all of their functions are called at once. The browser then compiles them on other threads while
 * they load, and not on the page's thread when they run (https://v8.dev/blog/explicit-compile-hints).
 */
import type { Plugin } from 'vite';
import { firstChunks, TEXT } from './chunk-groups.ts';

/** Counts only as the very first line. */
const HINT = '//# allFunctionsCalledOnLoad\n';

export function compiledAhead(): Plugin {
  return {
    name: 'compiled-ahead',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      handler(_options, files) {
        const chunks = Object.values(files).filter((file) => file.type === 'chunk');
        for (const file of firstChunks(chunks).filter(({ name }) => name !== TEXT)) {
          file.code = HINT + file.code;
          const map = files[`${file.fileName}.map`];
          if (map?.type === 'asset') map.source = String(map.source).replace('"mappings":"', '"mappings":";');
        }
      },
    },
  };
}
