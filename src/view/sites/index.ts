/** What the page shows and offers for a cluster with sites. It loads only for such a cluster, or with a menu or a form. */
export { isSameSiteName, SITE_LIMITS, SITE_NAME, sitePairs } from '#sim';
export { type SiteAction, siteActions } from './site-actions.ts';
export {
  clusterWithSites,
  draftOf,
  isRetimed,
  retimed,
  type SiteDraft,
  timeoutVerdict,
  withoutLearners,
  withoutSite,
  withSite,
} from './site-draft.ts';
export { type DrawnSites, drawnSites, placeSites } from './site-labels.ts';
export { type SiteRow, siteTable } from './site-table.ts';
