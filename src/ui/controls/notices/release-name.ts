/** Returns the version and the commit, which scripts/build/version.ts writes into the page. */
export function releaseName(): string | undefined {
  return document.querySelector<HTMLMetaElement>('meta[name="generator"]')?.content;
}
