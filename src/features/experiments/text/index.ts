import type { Catalogue } from '#view/text';
import { EXPERIMENTS_EN, type ExperimentWords } from './en.ts';
import { EXPERIMENTS_ZH } from './zh.ts';

export type ExperimentText = Catalogue & { readonly experiments: ExperimentWords };

export const EXPERIMENT_WORDS = { en: { experiments: EXPERIMENTS_EN }, zh: { experiments: EXPERIMENTS_ZH } };
