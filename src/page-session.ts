/**
 * Starts the router and opens the page's session. The build runs this module as a script of its own, so that a link is replayed while
 * the views still load. It must therefore import no view and no component (scripts/build/preload-links.ts checks that).
 */
import './page/embed-storage.ts';
import './page-features.ts';
import { currentUrl, pageParameter } from '#page/address.ts';
import { currentRoute, LAB, type RunAddress, startRouter } from '#page/route.ts';
import { fetchProgram } from '#programs';
import { openBrowserSession, type Session, trustOwnScripts } from '#session';
import { restoreFormerScreen } from './ui/app/screens/former-tab-keys.ts';
import { pageScreens } from './ui/app/screens/page-screens.ts';
import { SCREENS } from './ui/app/screens/screen-list.ts';
import type { ScreenFeature } from './ui/feature.ts';
import { features } from './ui/installed-features.ts';
import { fetchNarratorForAddress } from './ui/state/language/narrator.ts';

type FeatureApp = NonNullable<ScreenFeature['app']>;

/** The address asks either for a feature's own app, such as an embed, or for the page with its session. */
type PageStart = { readonly app: FeatureApp } | { readonly app?: undefined; readonly openSession: () => Session };

function requestedApp(): FeatureApp | undefined {
  const apps = features().all.flatMap(({ app }) => (app?.parameters.some((name) => pageParameter(name) !== null) ? [app] : []));
  return apps.find(({ fragment }) => fragment?.test(currentUrl().hash)) ?? apps.find(({ fragment }) => fragment === undefined);
}

function openSessionAt(address: RunAddress): Session {
  return openBrowserSession(fetchProgram, address, pageScreens());
}

function startPage(): PageStart {
  trustOwnScripts();
  // Any sooner, the fonts would take bandwidth from this script. Any later, the first picture would be drawn without them.
  void Promise.allSettled(Array.from(document.fonts, (font) => font.load()));
  const app = requestedApp();
  if (app !== undefined) return { app };
  const address = startRouter(SCREENS);
  restoreFormerScreen();
  const { screen, covered } = currentRoute();
  fetchNarratorForAddress();
  // A lesson or a rule follows the session from its start, and their code comes with the views.
  if (screen !== LAB.screen || covered !== undefined) return { openSession: () => openSessionAt(address) };
  const session = openSessionAt(address);
  return { openSession: () => session };
}

export const pageStart: PageStart = startPage();
