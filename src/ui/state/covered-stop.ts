/** Keeps the place within a slide or a lesson while a rule covers it, also across a reload. */
import { currentRoute, onRouteChange, type Route } from '#page/route.ts';
import { json, tabValue } from '#page/storage.ts';

/** The data of a route that asks a host to open its lesson again, in Present. */
export const RESUME_PRESENTATION = Symbol('resume presentation');

/** The data of a route that asks the deck's screen to present the part `item` again, after a reload or Back. */
export const RESUME_DECK = Symbol('resume deck');

interface CoveredStop {
  readonly slide: string;
  readonly stop: number;
}

function validStop(found: unknown): CoveredStop | undefined {
  const { slide, stop } = Object(found);
  return typeof slide === 'string' && Number.isInteger(stop) ? { slide, stop } : undefined;
}

const KEY = 'flotilla/covered-stop';
const stored = tabValue(KEY, json(validStop), undefined);

function slideOf({ screen, parameters }: Route): string {
  return JSON.stringify([screen, Object.entries(parameters).sort()]);
}

/** Returns the stop at which the open slide was covered, if it was. */
export function coveredStop(): number | undefined {
  const found = stored.get();
  return found?.slide === slideOf(currentRoute()) ? found.stop : undefined;
}

/** Forgets the previous stop, and stores the current one when the slide is covered. Returns a function that ends this. */
export function keepStopWhenCovered(currentStop: () => number): () => void {
  stored.set(undefined);
  return onRouteChange((route, previous) => {
    if (route.covered !== undefined && previous.covered === undefined) stored.set({ slide: slideOf(previous), stop: currentStop() });
  });
}
