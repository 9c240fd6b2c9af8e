/** The texts of the Why panel. They are not in the catalogue, so that they load with the code that shows them. */
import type { Language, Words } from '../catalogue.ts';
import { WHY_EN } from '../en/why.ts';
import { withoutReferences } from '../references.ts';
import { WHY_ZH } from '../zh/why.ts';

export type WhyText = Words<typeof WHY_EN>;

export const WHY_WORDS: Readonly<Record<Language, { readonly why: WhyText }>> = {
  en: withoutReferences({ why: WHY_EN }),
  zh: withoutReferences({ why: WHY_ZH }),
};
