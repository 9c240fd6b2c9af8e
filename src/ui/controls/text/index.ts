import { NUMBER_INPUT_EN } from './en.ts';
import { NUMBER_INPUT_ZH } from './zh.ts';

export const NUMBER_INPUT_WORDS = { en: { numberInput: NUMBER_INPUT_EN }, zh: { numberInput: NUMBER_INPUT_ZH } };
