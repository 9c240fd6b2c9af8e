/** The texts of homework by language, for `useWords`. */
import { HOMEWORK_EN } from './en.ts';
import { HOMEWORK_ZH } from './zh.ts';

export type { HomeworkWords } from './en.ts';

export const HOMEWORK_WORDS = { en: { homework: HOMEWORK_EN }, zh: { homework: HOMEWORK_ZH } };
