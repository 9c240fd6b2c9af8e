/**
 * Vite plugin: marks the files whose functions mostly run before the first picture. Chromium then compiles them in the background
 * while they download, instead of on the main thread when they run (https://v8.dev/blog/explicit-compile-hints).
 */
import type { Plugin } from 'vite';

/** Counts only as the very first line. */
const HINT = '//# allFunctionsCalledOnLoad\n';

/** The marked chunks besides the entry. `first-view` arrives last and holds many unused sentences, so marking it delays the page. */
const MARKED_CHUNKS: readonly string[] = ['first-engine', 'links'];

export function compiledAhead(): Plugin {
  return {
    name: 'compiled-ahead',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      handler(_options, files) {
        for (const file of Object.values(files)) {
          if (file.type !== 'chunk' || !(file.isEntry || MARKED_CHUNKS.includes(file.name))) continue;
          file.code = HINT + file.code;
          const map = files[`${file.fileName}.map`];
          if (map?.type === 'asset') map.source = String(map.source).replace('"mappings":"', '"mappings":";');
        }
      },
    },
  };
}
