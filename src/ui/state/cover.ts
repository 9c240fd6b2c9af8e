/** The session of the rule that covers the page. There is at most one, and the page's own session waits unchanged below it. */
import { coverAddress, currentRoute, LAB, onRouteChange, prepareCover, type Route, type RunAddress } from '#page/route.ts';
import { isRuleName } from '#scenario';
import { openCoveringSession, type Session } from '#session';

interface Cover {
  readonly address: RunAddress;
  readonly session: Session;
}

let ownSession: Session | undefined;
/** It outlasts its closing until another rule opens, so that the browser's Back button finds its branches and its undo history. */
let cover: Cover | undefined;

/** Call it once, with the page's own session, before the page is rendered. An embed does not call it. */
export function startCovers(own: Session): void {
  ownSession = own;
  const followAddress = (): void => {
    const address = coverAddress();
    if (address !== undefined && address !== cover?.address) replaceCover({ address, session: openCoveringSession(own, address, true) });
  };
  followAddress();
  onRouteChange(followAddress);
  onRouteChange((route, previous) => hasLeftSlide(route, previous) && moveScenarioTo(own));
}

export function canCoverPage(): boolean {
  return ownSession !== undefined;
}

/** Returns the session that covers the page on this route, if one does. */
export function coveringSession({ covered }: Route): Session | undefined {
  return covered && cover?.session;
}

/**
 * Opens a link in a new session, and shows it over the open screen, or in place of the rule that is open. `prepare` runs first, and returns
 * whether the run has opened; this function resolves to that. Nothing is shown if the user has gone elsewhere meanwhile.
 */
export async function coverPage(fragment: string, prepare: (session: Session) => Promise<boolean> | boolean): Promise<boolean> {
  const [route, prepared] = [currentRoute(), prepareCover(fragment)];
  if (ownSession === undefined || prepared === undefined) return false;
  const session = openCoveringSession(ownSession, prepared.address, false);
  const isOpen = (await opensWithoutWaiting(session)) && (await prepare(session));
  if (isOpen) await session.idle();
  if (isOpen && route === currentRoute()) {
    replaceCover({ address: prepared.address, session });
    prepared.show();
  } else session.dispose();
  return isOpen;
}

/** Resolves to false as soon as a download fails. A rule that appeared only after the outage would surprise the user. */
function opensWithoutWaiting(session: Session): Promise<boolean> {
  return new Promise((resolve) => {
    const unsubscribe = session.store.subscribe(({ awaitsDownload }) => awaitsDownload && resolve(false));
    void session.idle().then(() => {
      unsubscribe();
      resolve(true);
    });
  });
}

function replaceCover(next: Cover): void {
  cover?.session.dispose();
  cover = next;
}

function hasLeftSlide(route: Route, previous: Route): boolean {
  return route.covered?.screen === 'present' && route.screen === LAB.screen && previous.screen === 'present' && route.isChosen;
}

/** A scenario may cover a presented slide. In the laboratory it needs workers, which only the page's own session has. */
function moveScenarioTo(own: Session): void {
  if (cover === undefined || isRuleName(cover.session.scenario().name)) return;
  const { cursor, versus } = cover.session.store.getState();
  void own.openScenario(cover.session.scenario(), cursor, { versus });
}
