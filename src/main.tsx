/** The entry point: starts the router, opens the session and renders the page, or a feature's own app such as an embed. */

import './page/embed-storage.ts';
import './page-features.ts';
import './ui/styles/first-picture.css';
import './ui/styles/start-help.css';
import { type ReactNode, Suspense } from 'react';
import { createRoot } from 'react-dom/client';
import { currentUrl, pageParameter } from '#page/address.ts';
import { startRouter } from '#page/route.ts';
import { fetchProgram } from '#programs';
import { confirmStart, openBrowserSession, type Session, startOfflineCopy, trustOwnScripts } from '#session';
import { guardComposition } from './ui/actions/keys/composition.ts';
import { App } from './ui/app/app.tsx';
import { restoreFormerScreen } from './ui/app/screens/former-tab-keys.ts';
import { pageScreens } from './ui/app/screens/page-screens.ts';
import { SCREENS } from './ui/app/screens/screen-list.ts';
import { lazy } from './ui/controls/loading/lazy.ts';
import { startTheme } from './ui/controls/theme.ts';
import { features } from './ui/installed-features.ts';
import { startCovers } from './ui/state/cover.ts';
import { guardAgainstTranslation } from './ui/state/language/translation-guard.ts';
import { followLessonRoute } from './ui/state/open-lesson.ts';

/** Milliseconds after which a run that takes long to open is seen to open. */
const SOON = 400;

async function screen(): Promise<ReactNode> {
  const apps = features().all.flatMap(({ app }) => (app?.parameters.some((name) => pageParameter(name) !== null) ? [app] : []));
  const app = apps.find(({ fragment }) => fragment?.test(currentUrl().hash)) ?? apps.find(({ fragment }) => fragment === undefined);
  if (app !== undefined) {
    const FeatureApp = lazy(app.load);
    return <FeatureApp />;
  }
  const session = openBrowserSession(fetchProgram, startRouter(SCREENS), pageScreens());
  startCovers(session);
  followLessonRoute(session);
  restoreFormerScreen();
  await opened(session);
  startOfflineCopy();
  return <App session={session} />;
}

/** Most runs are there at once: the screen is then drawn with its run, and not once without it before. */
function opened({ store }: Session): Promise<void> {
  return new Promise((done) => {
    const stop = store.subscribe(({ status }) => {
      if (status === 'opening') return;
      stop();
      done();
    });
    setTimeout(done, SOON);
  });
}

const root = document.getElementById('root');
if (root !== null) {
  confirmStart();
  trustOwnScripts();
  guardComposition();
  guardAgainstTranslation(document.body);
  startTheme();
  void screen().then((drawn) => {
    document.getElementById('start-help')?.remove();
    createRoot(root).render(<Suspense>{drawn}</Suspense>);
  });
}
