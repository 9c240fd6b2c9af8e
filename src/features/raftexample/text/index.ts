/** The texts of raftexample's command line, by language. */
import { CURL_EN } from './en.ts';
import { CURL_ZH } from './zh.ts';

export const RAFTEXAMPLE_WORDS = { en: { curl: CURL_EN }, zh: { curl: CURL_ZH } };
