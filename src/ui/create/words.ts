/** The texts of Create, which load with it. */
import type { Catalogue } from '#view/text';
import { useWords } from '../feature-text.ts';
import { CREATE_EN, type CreateWords } from './words-en.ts';
import { CREATE_ZH } from './words-zh.ts';

export type CreateText = Catalogue & { readonly create: CreateWords };

const WORDS = { en: { create: CREATE_EN }, zh: { create: CREATE_ZH } };

export function useCreateText(): CreateText {
  return useWords(WORDS);
}
