/** The page's route: the one value that says which screen is open, and with what. */
import { createContext, useContext } from 'react';
import { create } from 'zustand';
import { browserHistory, currentUrl } from './address.ts';
import { LAB, type ScreenRoute } from './route-address.ts';
import { type Destination, type NavigateOptions, type PreparedCover, type Route, Router, type RunAddress } from './router.ts';

export { LAB, type RouteParameters, type ScreenRoute } from './route-address.ts';
export type { Destination, Route, RunAddress } from './router.ts';

const store = create<Route>(() => ({ ...LAB, isChosen: false }));
let router: Router | undefined;

/** Reads the address and follows it from now on. Returns the part of the address that belongs to the session. */
export function startRouter(screens: readonly ScreenRoute[]): RunAddress {
  router = new Router(screens, browserHistory(), currentUrl().searchParams, (route) => store.setState(route, true));
  return router.runAddress;
}

/** Set around a screen that stays mounted under a rule. */
export const CoveredRouteContext = createContext<Route | undefined>(undefined);

/**
 * Returns the route, and renders again when it changes. A screen that a rule covers keeps its own route.
 *
 * @example const { draft } = useRoute().parameters;
 */
export function useRoute(): Route {
  const open = store();
  return useContext(CoveredRouteContext) ?? open;
}

export function currentRoute(): Route {
  return store.getState();
}

/** Identifies this visit to the open screen. Back, Forward and a reload return to a visit, whereas a link begins another. */
export function currentVisit(): number {
  return router?.visitId() ?? 0;
}

export function onRouteChange(listener: (route: Route, previous: Route) => void): () => void {
  return store.subscribe(listener);
}

/** Opens a screen as a new history entry. A run that is opened in the same task shares that entry. */
export function navigate(destination: Destination, options?: NavigateOptions): void {
  router?.navigate(destination, options);
}

/** Changes parameters of the open screen without a new history entry. Undefined removes one. */
export function setRouteParameters(changes: Readonly<Record<string, string | undefined>>): void {
  router?.setParameters(changes);
}

/** The `href` of a link that opens a destination in another tab. */
export function hrefOf(destination: Destination): string {
  return router?.fragmentOf(destination) ?? '';
}

/** Returns the address of the run that covers the page; undefined if there is none. */
export function coverAddress(): RunAddress | undefined {
  return router?.coverAddress();
}

/** Returns the address for a run that is to cover the page, and the function that shows it. Undefined on a page without a router. */
export function prepareCover(fragment: string): PreparedCover | undefined {
  return router?.prepareCover(fragment);
}

/** Returns to the covered screen, if there is one. */
export function uncoverScreen(): void {
  router?.uncover();
}
