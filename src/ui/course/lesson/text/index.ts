/** The texts that only the writer of lessons needs. */
import { STORY_EN } from './en.ts';
import { STORY_ZH } from './zh.ts';

export const STORY_WORDS = { en: STORY_EN, zh: STORY_ZH };
