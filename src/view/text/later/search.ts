/** The words that only the search reads. They are not in the catalogue, so that they load with the search. */
import type { Language } from '../catalogue.ts';
import { QUESTIONS_EN, SYNONYMS_EN, type WrittenQuestions } from '../en/everyday.ts';
import { QUESTIONS_ZH, SYNONYMS_ZH } from '../zh/everyday.ts';

export const SEARCH_WORDS: Readonly<Record<Language, { readonly synonyms: string; readonly questions: WrittenQuestions }>> = {
  en: { synonyms: SYNONYMS_EN, questions: QUESTIONS_EN },
  zh: { synonyms: SYNONYMS_ZH, questions: QUESTIONS_ZH },
};
