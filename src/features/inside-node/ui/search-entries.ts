/** etcd's names in the search. */
import type { SearchEntry } from '#ui/feature.ts';
import { NAMES_EN } from '../text/en/names.ts';
import { NAMES_ZH } from '../text/zh/names.ts';
import { aliasesOf } from '../view/etcd-aliases.ts';
import { ETCD_NAMES, fragmentOf } from '../view/etcd-names.ts';

export const SEARCH_ENTRIES: readonly SearchEntry[] = Object.values(ETCD_NAMES)
  .flat()
  .map((row) => ({
    name: row.name,
    aliases: aliasesOf(row.name),
    explanation: { en: NAMES_EN[row.name], zh: NAMES_ZH[row.name] },
    fragment: `#${fragmentOf(row)}`,
    open: async (session) => {
      await session.openLink(fragmentOf(row));
    },
  }));
