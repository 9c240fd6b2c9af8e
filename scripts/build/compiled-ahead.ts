/**
 * Vite plugin: the first file says that all of its functions are called at once, as most are. So the browser compiles it beside the page while it
 * comes, and not on the page's own thread when it runs (https://v8.dev/blog/explicit-compile-hints); on a slow computer that takes half as long.
 */
import type { Plugin } from 'vite';

/** Counts only as the very first line. */
const HINT = '//# allFunctionsCalledOnLoad\n';

export function compiledAhead(): Plugin {
  return {
    name: 'compiled-ahead',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      handler(_options, files) {
        for (const file of Object.values(files)) {
          if (file.type !== 'chunk' || !file.isEntry) continue;
          file.code = HINT + file.code;
          const map = files[`${file.fileName}.map`];
          if (map?.type === 'asset') map.source = String(map.source).replace('"mappings":"', '"mappings":";');
        }
      },
    },
  };
}
