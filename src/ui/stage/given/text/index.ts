/** The texts of the editor of given logs. */
import type { Language } from '#view/text';
import { LOGS_EDITOR_EN } from './en.ts';
import { LOGS_EDITOR_ZH } from './zh.ts';

export const LOGS_EDITOR_WORDS = {
  en: { logsEditor: { ...LOGS_EDITOR_EN, language: 'en' as Language } },
  zh: { logsEditor: { ...LOGS_EDITOR_ZH, language: 'zh' as Language } },
};

export type EditorWords = (typeof LOGS_EDITOR_WORDS)[Language]['logsEditor'];
