/** The texts of the editor of scenario files. */
import { SYNTAX_EN } from './en.ts';
import { SYNTAX_ZH } from './zh.ts';

export const EDITOR_WORDS = { en: { syntax: SYNTAX_EN }, zh: { syntax: SYNTAX_ZH } };
