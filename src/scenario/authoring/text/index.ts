/** The sentences of generated questions. */
import { QUESTIONS_EN } from './en.ts';
import { QUESTIONS_ZH } from './zh.ts';

export const QUESTION_WORDS = { en: QUESTIONS_EN, zh: QUESTIONS_ZH };
