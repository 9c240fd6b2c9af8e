import { KEPT_FILES_EN } from './en.ts';
import { KEPT_FILES_ZH } from './zh.ts';

export const KEPT_FILES_WORDS = { en: { keptFiles: KEPT_FILES_EN }, zh: { keptFiles: KEPT_FILES_ZH } };
