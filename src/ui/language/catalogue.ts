/**
 * Loads the complete catalogues. The first page includes only a part of the English one (`EN_FIRST`), because the rest would add 47 kB
 * of gzipped script.
 */
import { Part } from '#session';
import type { Catalogue, Language, MessageNaming } from '#view/text';
import { EN_FIRST, fetchChinese, fetchLaterText, withMessageNames } from '#view/text';

export const CATALOGUES: Readonly<Record<Language, Part<Catalogue>>> = {
  en: new Part<Catalogue>(async () => ({ ...EN_FIRST, ...(await fetchLaterText()) })),
  zh: new Part(fetchChinese),
};

const promises = new Map<string, Promise<Catalogue>>();

/**
 * Returns a promise of the complete catalogue for React's `use`, and starts loading it. The promise is the same on every call. Once the
 * catalogue has loaded, it carries the `status` and `value` fields that let `use` read it without suspending.
 */
export function cataloguePromise(language: Language, naming: MessageNaming): Promise<Catalogue> {
  const key = `${language} ${naming}`;
  const cached = promises.get(key);
  if (cached !== undefined) return cached;
  let value: Catalogue | undefined;
  const fulfill = (catalogue: Catalogue): Catalogue => {
    value ??= withMessageNames(catalogue, naming);
    Object.assign(promise, { status: 'fulfilled', value });
    return value;
  };
  const promise: Promise<Catalogue> = CATALOGUES[language].fetch().then(fulfill);
  const loaded = CATALOGUES[language].code();
  if (loaded !== undefined) fulfill(loaded);
  promises.set(key, promise);
  return promise;
}
