import { DISK_VIEW_EN } from './en.ts';
import { DISK_VIEW_ZH } from './zh.ts';

export const DISK_WORDS = { en: { diskView: DISK_VIEW_EN }, zh: { diskView: DISK_VIEW_ZH } };
