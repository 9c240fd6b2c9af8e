/** Lessons and drafts open their runs in the page's session. This module remembers the run that they replace, so that Laboratory returns to it. */
import { currentRoute, LAB, navigate, onRouteChange, type Route, type RunAddress } from '#page/route.ts';
import { PLAIN_TEXT, tabValue } from '#page/storage.ts';
import { openingScenario } from '#scenario';
import type { Session } from '#session';
import { screenNamed } from './screen-list.ts';

const KEY = 'flotilla/laboratory';

/** The address of the replaced run. It is empty if the tab had no run before, and null while no run is replaced. */
const replacedRun = tabValue(KEY, PLAIN_TEXT, null);

function replacesRun({ screen, parameters }: Route): boolean {
  return screenNamed(parameters.from ?? screen).replacesRun === true;
}

/** Returns the address for the page's session, through which this module learns which run is open. */
export function watchLaboratoryRun(address: RunAddress): RunAddress {
  let latest = replacesRun(currentRoute()) ? '' : address.read();
  const follow = (route: Route): void => {
    if (route.screen === LAB.screen && route.covered === undefined) return replacedRun.set(null);
    if (!replacesRun(route)) return;
    const own = replacedRun.get() ?? latest;
    // In the laboratory, the run of a graded lesson would play on to its answers.
    const isGraded = screenNamed(route.parameters.host ?? route.screen).isForStudents === true;
    replacedRun.set(own === '' && isGraded ? `#${openingScenario().name}` : own);
  };
  follow(currentRoute());
  onRouteChange(follow);
  const noting =
    (change: RunAddress['write']) =>
    (fragment: string): void => {
      // The link of a lesson changes the route, which must still find the previous run.
      change(fragment);
      latest = fragment;
    };
  return { ...address, write: noting(address.write), push: noting(address.push) };
}

/** Opens a screen that the user has chosen in the header or in the search. */
export function openScreen(session: Session, screen: string): void {
  const own = screen === LAB.screen && currentRoute().covered === undefined ? replacedRun.get() : null;
  navigate({ screen });
  if (own) void session.openLink(own);
}
