/** Boot: open this page's session and mount the screen; or what stands inside another page, or beside one that presents. */

import './ui/arriving-address.ts';
import './page/embed-storage.ts';
import './page-features.ts';
import './ui/styles/first-picture.css';
import './ui/styles/start-help.css';
import { type ReactNode, Suspense } from 'react';
import { createRoot } from 'react-dom/client';
import { pageParameter } from '#page/address.ts';
import { fetchProgram } from '#programs';
import { confirmStart, openBrowserSession, type Session, startOfflineCopy, trustOwnScripts } from '#session';
import { App } from './ui/app.tsx';
import { startTheme } from './ui/controls/theme.ts';
import { watchHomeworkLinks } from './ui/homework-entry.tsx';
import { features } from './ui/installed-features.ts';
import { guardComposition } from './ui/keys/composition.ts';
import { guardAgainstTranslation } from './ui/language/translation-guard.ts';
import { lazy } from './ui/loading/lazy.ts';
import { reloadForFeatureLinks } from './ui/tabs.ts';

/** Milliseconds after which a run that takes long to open is seen to open. */
const SOON = 400;

async function screen(): Promise<ReactNode> {
  const app = features().all.find(({ app }) => app?.parameters.some((name) => pageParameter(name) !== null))?.app;
  if (app !== undefined) {
    const FeatureApp = lazy(app.load);
    return <FeatureApp />;
  }
  reloadForFeatureLinks();
  watchHomeworkLinks();
  const session = openBrowserSession(fetchProgram);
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
