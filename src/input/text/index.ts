/** The sentences for input problems, in English and Chinese. */

import type { InputProblem } from '../problem.ts';
import { INPUT_EN } from './en.ts';
import { INPUT_ZH } from './zh.ts';

interface InputWords {
  /** A sentence that names the file and the cause. */
  problem(problem: InputProblem): string;
}

export const INPUT_WORDS: { readonly en: InputWords; readonly zh: InputWords } = { en: INPUT_EN, zh: INPUT_ZH };
