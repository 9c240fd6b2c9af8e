/** The texts of Create, which load with it. */

import { useWords } from '#ui/feature-text.ts';
import type { Catalogue } from '#view/text';
import { CREATE_EN, type CreateWords } from '../text/en.ts';
import { CREATE_ZH } from '../text/zh.ts';

export type CreateText = Catalogue & { readonly create: CreateWords };

const WORDS = { en: { create: CREATE_EN }, zh: { create: CREATE_ZH } };

export function useCreateText(): CreateText {
  return useWords(WORDS);
}
