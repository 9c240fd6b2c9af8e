/** The sentences about given logs. */
import { GIVEN_EN } from './en.ts';
import { GIVEN_ZH } from './zh.ts';

export const GIVEN_WORDS = { en: GIVEN_EN, zh: GIVEN_ZH };
