/** Keeps the reader's position for each visit to a chapter. The browser does not, because the page scrolls inside `main`. */
import { type RefObject, useLayoutEffect } from 'react';
import { currentVisit, type RouteParameters, useRoute } from '#page/route.ts';
import { json, tabValue } from '#page/storage.ts';
import { focusContent } from '../../controls/offer-focus.ts';

/** The elements from which a position is measured. All of them are there when the chapter first renders. */
const LANDMARKS = 'h1, [data-section], [data-figure], [data-picture]';

/** Browsers keep this many entries in a tab's history. */
const MAX_VISITS = 50;

/** A section is being read once its title has risen to this share of the window's height. */
const READING_LINE = 0.3;

interface Position {
  /** Release 1.6.0 stored a single position, without its visit and its section. */
  readonly visit?: number;
  readonly chapter: string;
  readonly section?: string | undefined;
  /** The index of the landmark nearest to the window's top, and its distance from there in pixels. */
  readonly index: number;
  readonly top: number;
}

function validPositions(found: unknown): readonly Position[] {
  const positions: readonly Position[] = [found].flat().map(Object);
  return positions.filter(({ index, top }) => Number.isInteger(index) && Number.isFinite(top));
}

const KEY = 'flotilla/reading';
/** The latest position is the last. */
const positions = tabValue<readonly Position[]>(KEY, json(validPositions), []);

/** Returns where the reader is in the open chapter, or else where they last were in this tab. */
export function useLastPosition(): Position | undefined {
  return positions.use().at(-1);
}

/** A new visit begins at the place that its address names. Back, Forward and a reload return to where the reader left it. */
export function useReadingPosition(article: RefObject<HTMLElement | null>, chapter: string): void {
  const { parameters } = useRoute();
  useLayoutEffect(() => {
    const page = article.current?.closest('main');
    if (!page) return undefined;
    const visit = currentVisit();
    const isOfVisit = (position: Position): boolean => (position.visit ?? visit) === visit;
    const restore = (): void => {
      const stored = positions.get().find((each) => isOfVisit(each) && each.chapter === chapter);
      if (stored === undefined) showNamedPlace(page, parameters);
      else page.scrollTop += (landmarkTops(page)[stored.index] ?? stored.top) - stored.top;
    };
    restore();
    // At another width, as when a phone is turned, the text above the reader has another height.
    let width = page.clientWidth;
    const resizing = new ResizeObserver(() => {
      if (page.clientWidth !== width) restore();
      width = page.clientWidth;
    });
    resizing.observe(page);
    const save = (): void => {
      if (page.clientWidth !== width) return;
      const others = positions.get().filter((each) => !isOfVisit(each));
      positions.set([...others, { visit, chapter, ...measure(page) }].slice(-MAX_VISITS));
    };
    save();
    const listening = new AbortController();
    // A click may leave the page before the last scroll event.
    for (const type of ['scroll', 'click']) page.addEventListener(type, save, { signal: listening.signal });
    addEventListener('pagehide', save, { signal: listening.signal });
    return () => {
      listening.abort();
      resizing.disconnect();
    };
  }, [article, chapter, parameters]);
}

/** A hidden landmark, such as a still behind its story, has no top. The others are in the units of `scrollTop`, which the page's zoom scales. */
function landmarkTops(page: HTMLElement): readonly (number | undefined)[] {
  const zoom = page.currentCSSZoom ?? 1;
  const boxes = [...page.querySelectorAll(LANDMARKS)].map((each) => each.getClientRects()[0]);
  return boxes.map((box) => box && box.top / zoom);
}

function measure(page: HTMLElement): Pick<Position, 'section' | 'index' | 'top'> {
  const tops = landmarkTops(page);
  const distances = tops.map((top) => Math.abs(top ?? Number.POSITIVE_INFINITY));
  const index = distances.indexOf(Math.min(...distances));
  const sections = [...page.querySelectorAll<HTMLElement>('[data-section]')];
  // The last sections may be too short to reach the reading line.
  const isAtEnd = page.scrollTop + page.clientHeight >= page.scrollHeight - 1;
  const line = (isAtEnd ? 1 : READING_LINE) * innerHeight;
  const current = sections.findLast((each) => each.getBoundingClientRect().top < line) ?? sections[0];
  return { section: current?.dataset.section, index, top: tops[index] ?? 0 };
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
