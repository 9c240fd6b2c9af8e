/** The sentences about a file's failures and warnings. */
import type { Bilingual } from '../../problem.ts';
import { DIAGNOSIS_EN, type DiagnosisWords } from './en.ts';
import { DIAGNOSIS_ZH } from './zh.ts';

export type Phrase = (words: DiagnosisWords) => string;

export function inBothLanguages(phrase: Phrase): Bilingual {
  return { en: phrase(DIAGNOSIS_EN), zh: phrase(DIAGNOSIS_ZH) };
}
