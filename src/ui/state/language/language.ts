/**
 * The language of the page: as the browser prefers, unless a person has chosen; the choice is remembered. An address that names one
 * (`?lang=zh`) comes before both, and is not remembered. Words come before they are shown.
 */

import { create } from 'zustand';
import { pageParameter } from '#page/address.ts';
import { oneOf, preference } from '#page/storage.ts';
import { Part } from '#session';
import type { Catalogue, Language } from '#view/text';
import { EN, fetchChinese, LANGUAGES, languageFor } from '#view/text';

export const CHINESE: Part<Catalogue> = new Part(fetchChinese);

export const LANGUAGE_CHOICES = ['system', ...LANGUAGES] as const;
type LanguageChoice = (typeof LANGUAGE_CHOICES)[number];
const KEY = 'flotilla/language';

/** For `<html lang>`: fonts and voices go by it. */
const TAGS: Record<Language, string> = { en: 'en', zh: 'zh-CN' };

interface LanguageState {
  /** Undefined until the first words are here: the page shows nothing rather than another language. */
  readonly catalogue: Catalogue | undefined;
}

const chosen = preference(KEY, oneOf(LANGUAGE_CHOICES), 'system', languageOfAddress());
const store = create<LanguageState>(() => ({ catalogue: undefined }));
void speak(chosen.get());
chosen.subscribe(() => void speak(chosen.get()));
addEventListener('languagechange', () => void speak(chosen.get()));

export function useCatalogue(): Catalogue | undefined {
  return store((state) => state.catalogue);
}

/** Resolves once the page has words to show. */
export function whenLanguageIsLoaded(): Promise<void> {
  if (store.getState().catalogue !== undefined) return Promise.resolve();
  return new Promise((resolve) => {
    const stop = store.subscribe(() => {
      stop();
      resolve();
    });
  });
}

/** What is spoken now, for those that cannot use a hook. */
export function currentCatalogue(): Catalogue {
  return store.getState().catalogue ?? EN;
}

export const useLanguageChoice: () => LanguageChoice = chosen.use;

/** Chinese is chosen, and its words are not here yet. */
export function useIsWaitingForChinese(): boolean {
  const choice = chosen.use();
  return store(({ catalogue }) => languageOf(choice) === 'zh' && catalogue !== CHINESE.code());
}

/** Changes the words in place, once they are here; until then the page stays as it was. */
export const setLanguage: (choice: LanguageChoice) => void = chosen.set;

/** A later choice wins over one whose words come late. A page that has no words yet begins in English when its own are missing. */
async function speak(choice: LanguageChoice): Promise<void> {
  const language = languageOf(choice);
  if (language === 'en') return show(EN, 'en');
  const stop = CHINESE.subscribe(() => {
    if (CHINESE.state() === 'missing' && store.getState().catalogue === undefined) show(EN, 'en');
  });
  const catalogue = await CHINESE.fetch();
  stop();
  if (chosen.get() === choice) show(catalogue, language);
}

function languageOf(choice: LanguageChoice): Language {
  return choice === 'system' ? languageFor(navigator.languages) : choice;
}

function show(catalogue: Catalogue, language: Language): void {
  document.documentElement.lang = TAGS[language];
  document.title = catalogue.screen.pageTitle;
  store.setState({ catalogue });
}

/** What somebody who sent the address has chosen for its reader. */
export function languageOfAddress(): Language | undefined {
  const asked = pageParameter('lang');
  return LANGUAGES.find((language) => language === asked);
}
