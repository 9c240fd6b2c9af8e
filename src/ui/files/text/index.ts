import { COPY_EN } from './en.ts';
import { COPY_ZH } from './zh.ts';

export const COPY_WORDS = { en: { copies: COPY_EN }, zh: { copies: COPY_ZH } };
