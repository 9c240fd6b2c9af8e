/** The texts of the editor of scenario files. */
import { OMITTED_EN, SYNTAX_EN } from './en.ts';
import { OMITTED_ZH, SYNTAX_ZH } from './zh.ts';

export const EDITOR_WORDS = { en: { syntax: SYNTAX_EN, omitted: OMITTED_EN }, zh: { syntax: SYNTAX_ZH, omitted: OMITTED_ZH } };
