import { OWN_EN } from './en.ts';
import { OWN_ZH } from './zh.ts';

export const OWN_WORDS = { en: { own: OWN_EN }, zh: { own: OWN_ZH } };
