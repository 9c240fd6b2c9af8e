/** Recognises the earlier version of a lesson among the items of an assignment. */
import { readScenarioFile } from '#scenario';
import type { Item } from './format.ts';

function titleOf(source: string): string | undefined {
  const read = readScenarioFile(source);
  return read.ok ? read.file.title : undefined;
}

/** Returns the position of the item from the same draft. Where either has no draft, such as a file or a link, the title decides. */
export function earlierVersion(items: readonly Item[], source: string, draft: string | undefined): number | undefined {
  const title = titleOf(source);
  const byDraft = items.findIndex((item) => item.type === 'lesson' && draft !== undefined && item.draft === draft);
  const byTitle = items.findIndex((item) => item.type === 'lesson' && !(draft && item.draft) && titleOf(item.source) === title);
  return [byDraft, byTitle].find((position) => position >= 0);
}
