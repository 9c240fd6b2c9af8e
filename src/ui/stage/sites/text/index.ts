/** The texts of a site's menu, of the table of sites, and of their fields in New cluster. */
import { SITES_EN } from './en.ts';
import { SITES_ZH } from './zh.ts';

export const SITE_WORDS = { en: { site: SITES_EN }, zh: { site: SITES_ZH } };
