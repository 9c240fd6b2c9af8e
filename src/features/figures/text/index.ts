import { FIGURES_EN } from './en.ts';
import { FIGURES_ZH } from './zh.ts';

export const FIGURE_WORDS = { en: { figures: FIGURES_EN }, zh: { figures: FIGURES_ZH } };
