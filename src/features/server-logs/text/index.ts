/** The words of server logs. */
import { SERVER_LOGS_EN } from './en.ts';
import { SERVER_LOGS_ZH } from './zh.ts';

export const LOGS_WORDS = {
  en: { serverLogs: SERVER_LOGS_EN },
  zh: { serverLogs: SERVER_LOGS_ZH },
};

/** What sentences about an incident are made of. */
export type IncidentText = (typeof LOGS_WORDS)['en' | 'zh'];
