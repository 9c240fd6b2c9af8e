/** The example of a data directory: a real member that was restored from a snapshot. */
import type { Source } from '#input';
import { bundledFile } from '#page/example-files.ts';

const FILES = import.meta.glob<string>('../core/real/recorded-restored/member/**', {
  query: '?url&inline',
  import: 'default',
  eager: true,
});

export function exampleDirectory(): readonly Source[] {
  return Object.entries(FILES).map(([path, data]) => bundledFile(path.slice(path.indexOf('member/')), data));
}
