/** The words of the etcd panel, beside those of the page. */

import { STORE_FILES_EN } from './en/store-files.ts';
import { ETCD_EN, REAL_LOG_EN } from './en.ts';
import { STORE_FILES_ZH } from './zh/store-files.ts';
import { ETCD_ZH, REAL_LOG_ZH } from './zh.ts';

export const ETCD_WORDS = {
  en: { etcd: ETCD_EN, realLog: REAL_LOG_EN, storeFiles: STORE_FILES_EN },
  zh: { etcd: ETCD_ZH, realLog: REAL_LOG_ZH, storeFiles: STORE_FILES_ZH },
};

export type EtcdWords = (typeof ETCD_WORDS)['en' | 'zh'];

/** What sentences about an opened log are made of. */
export type RealLogText = (typeof ETCD_WORDS)['en' | 'zh']['realLog'];
