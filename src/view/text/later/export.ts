/** The texts about exporting and opening files. They are not in the catalogue, so that they load with the code that shows them. */
import type { Language, Words } from '../catalogue.ts';
import { EXPORT_EN } from '../en/export.ts';
import { withoutReferences } from '../references.ts';
import { EXPORT_ZH } from '../zh/export.ts';

export type ExportText = Words<typeof EXPORT_EN>;

export const EXPORT_WORDS: Readonly<Record<Language, { readonly exports: ExportText }>> = {
  en: withoutReferences({ exports: EXPORT_EN }),
  zh: withoutReferences({ exports: EXPORT_ZH }),
};
