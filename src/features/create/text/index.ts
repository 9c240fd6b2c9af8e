/** The texts of Create. */
import type { Catalogue } from '#view/text';
import { CREATE_EN, type CreateWords } from './en.ts';
import { CREATE_ZH } from './zh.ts';

export const CREATE_WORDS = { en: { create: CREATE_EN }, zh: { create: CREATE_ZH } };

export type CreateText = Catalogue & { readonly create: CreateWords };
