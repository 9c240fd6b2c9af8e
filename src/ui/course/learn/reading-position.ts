/** The reader's position in a chapter: where a visit begins, and which section is being read. */

import { useEffect, useSyncExternalStore } from 'react';
import { type RouteParameters, useRoute } from '#page/route.ts';
import { PLAIN_TEXT, preference, type StoredValue } from '#page/storage.ts';
import { focusContent } from '../../controls/offer-focus.ts';
import { type PageOutline, type Position, positions } from '../../controls/screens/scroll-position.ts';

/** Unlike the headings within figures, these are all there when the chapter first renders. */
const LANDMARKS = 'h1, [data-section], [data-figure], [data-picture]';

/** A section is being read once its title has risen to this share of the window's height. */
const READING_LINE = 0.3;

const LAST_READ_KEY = 'flotilla/last-read';
/** The chapter and the section that were read last, as `CHAPTER/SECTION`. Unlike a tab's positions, this outlasts the tab. */
export const lastRead: StoredValue<string> = preference(LAST_READ_KEY, PLAIN_TEXT, '');

/** Returns where the reader is in the open chapter, or else in the chapter that they read last in this tab. */
export function useLastPosition(): Position | undefined {
  return useSyncExternalStore(positions.subscribe, () => positions.get().findLast(({ chapter }) => chapter !== undefined));
}

export function useChapterOutline(chapter: string): PageOutline {
  const { parameters } = useRoute();
  useEffect(() => {
    const remember = (): void => {
      const latest = positions.get().at(-1);
      const place = `${chapter}/${latest?.section}`;
      if (latest?.chapter === chapter && place !== lastRead.get()) lastRead.set(place);
    };
    remember();
    return positions.subscribe(remember);
  }, [chapter]);
  return {
    landmarks: LANDMARKS,
    describe: (page) => ({ chapter, section: currentSection(page) }),
    begin: (page) => showNamedPlace(page, parameters),
  };
}

function currentSection(page: HTMLElement): string | undefined {
  const sections = [...page.querySelectorAll<HTMLElement>('[data-section]')];
  // The last sections may be too short to reach the reading line.
  const isAtEnd = page.scrollTop + page.clientHeight >= page.scrollHeight - 1;
  const line = (isAtEnd ? 1 : READING_LINE) * innerHeight;
  const current = sections.findLast((each) => each.getBoundingClientRect().top < line) ?? sections[0];
  return current?.dataset.section;
}

/** `after` names an activity, and `picture` the figure or section from whose run the reader returns. */
function showNamedPlace(page: HTMLElement, { after, picture, section }: RouteParameters): void {
  const find = (attribute: string, name: string | undefined): HTMLElement | null =>
    name === undefined ? null : page.querySelector(`[data-${attribute}="${CSS.escape(name)}"]`);
  const figure = find('picture', picture) ?? find('figure', picture);
  const card = find('activity', after);
  const place = figure ?? card ?? find('figure', after) ?? find('section', section ?? picture);
  if (place === null) return page.scrollTo(0, 0);
  if (place === card) card.querySelector('a')?.focus({ preventScroll: true });
  else focusContent(place);
  place.scrollIntoView({ block: place === figure ? 'center' : 'start' });
}
