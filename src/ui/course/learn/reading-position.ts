/** Keeps the reader's position in a chapter across a reload, and under a rule. The browser does not, because the page scrolls inside `main`. */
import { type RefObject, useEffect } from 'react';
import { currentRoute, onRouteChange } from '#page/route.ts';
import { json, tabValue } from '#page/storage.ts';

/** A practice question loads after the chapter, so counting its heading would shift every later index. */
const LANDMARKS = 'h2, h3:not(details *), [data-figure], [data-picture]';

interface Position {
  readonly chapter: string;
  /** The index of the first landmark below the window's top, and its distance from there in pixels. */
  readonly index: number;
  readonly top: number;
}

function validPosition(found: unknown): Position | undefined {
  const { chapter, index, top } = Object(found);
  return Number.isInteger(index) && Number.isFinite(top) ? { chapter, index, top } : undefined;
}

const KEY = 'flotilla/reading';
const position = tabValue(KEY, json(validPosition), undefined);

export function useReadingPosition(article: RefObject<HTMLElement | null>, chapter: string): void {
  useEffect(() => {
    const page = article.current?.closest('main');
    if (!page) return undefined;
    const tops = (): readonly number[] => [...page.querySelectorAll(LANDMARKS)].map((each) => each.getBoundingClientRect().top);
    const stored = position.get();
    if (stored?.chapter === chapter) page.scrollTop += (tops()[stored.index] ?? stored.top) - stored.top;
    const save = (): void => {
      const all = tops();
      // A hidden landmark, such as a still behind its story, has a top of 0.
      const below = all.findIndex((top) => top > 0);
      const index = below === -1 ? all.findLastIndex((top) => top < 0) : below;
      position.set({ chapter, index, top: all[index] ?? 0 });
    };
    const listening = new AbortController();
    // A phone may discard a hidden tab without a `pagehide`.
    for (const type of ['pagehide', 'visibilitychange']) addEventListener(type, save, { signal: listening.signal });
    const unsubscribe = onRouteChange(({ covered }) => covered !== undefined && save());
    return () => {
      listening.abort();
      unsubscribe();
      if (currentRoute().covered === undefined) position.set(undefined);
    };
  }, [article, chapter]);
}
