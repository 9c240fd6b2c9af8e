/** The texts that only an open comparison needs. */
import { CONDITIONS_EN } from './en.ts';
import { CONDITIONS_ZH } from './zh.ts';

export const CONDITIONS = { en: CONDITIONS_EN, zh: CONDITIONS_ZH };
