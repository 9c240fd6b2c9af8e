/** Boot: open this page's session and mount the screen; or what stands inside another page, or beside one that presents. */

import './ui/arriving-address.ts';
import './ui/embed/no-storage.ts';
import './page-features.ts';
import './ui/styles/first-picture.css';
import './ui/styles/start-help.css';
import { type ReactNode, Suspense } from 'react';
import { createRoot } from 'react-dom/client';
import { fetchProgram } from '#programs';
import { confirmStart, openBrowserSession, openEmbeddedSession, type Session, startOfflineCopy, trustOwnScripts } from '#session';
import { App } from './ui/app.tsx';
import { startTheme } from './ui/controls/theme.ts';
import { watchHomeworkLinks } from './ui/homework-entry.tsx';
import { guardComposition } from './ui/keys/composition.ts';
import { later } from './ui/later.ts';
import { pageOf } from './ui/page.ts';
import { reloadForFeatureLinks } from './ui/tabs.ts';
import { guardAgainstTranslation } from './ui/translation-guard.ts';

const EmbedApp = later(async () => (await import('./ui/embed/embed-app.tsx')).EmbedApp);
const SpeakerApp = later(async () => (await import('./ui/present/speaker-app.tsx')).SpeakerApp);

/** Milliseconds after which a run that takes long to open is seen to open. */
const SOON = 400;

async function screen(): Promise<ReactNode> {
  switch (pageOf(location.search)) {
    case 'embed':
      return <EmbedApp session={openEmbeddedSession(fetchProgram)} />;
    case 'speaker':
      return <SpeakerApp />;
    default: {
      reloadForFeatureLinks();
      watchHomeworkLinks();
      const session = openBrowserSession(fetchProgram);
      await opened(session);
      startOfflineCopy();
      return <App session={session} />;
    }
  }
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
