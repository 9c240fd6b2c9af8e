/** The page: the screen that the route names, under the header, and the dialogs. */

import { Activity, type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { CoveredRouteContext, currentRoute, LAB, type Route, useRoute } from '#page/route.ts';
import type { Session } from '#session';
import { ShortcutListener } from '../actions/keys/shortcut-listener.ts';
import { useRuleLinks } from '../compare/rule-links.ts';
import { EarlyKeys } from '../controls/early-keys.ts';
import { loadRestSoon } from '../controls/loading/lazy.ts';
import { reloadWhenStuck } from '../controls/loading/reload-when-stuck.ts';
import type { FeatureScreen } from '../feature.ts';
import { SessionContext, useSession, useText } from '../session-context.tsx';
import { coveringSession } from '../state/cover.ts';
import { useMoreDetail } from '../state/layout.ts';
import { useIsOwnRun } from '../state/open-lesson.ts';
import { usePageName } from '../state/page-name.ts';
import { pendingStage, useIsStagePending } from '../state/room/pending-stage.ts';
import { AfterRing, RingFirst } from '../state/room/ring-first.tsx';
import styles from './app.module.css';
import { Workspace } from './layout/workspace.tsx';
import { Overlays } from './overlays.tsx';
import { ScreenBody } from './screens/screen-body.tsx';
import { LAB_SCREEN, screenNamed } from './screens/screen-list.ts';
import { Shell } from './shell.tsx';
import '../styles/print.css';
import { OfflineNotice } from '../controls/notices/offline-notice.tsx';
import { ParameterNotice } from '../controls/notices/parameter-notice.tsx';
import { StorageNotice } from '../controls/notices/storage-notice.tsx';
import { Transport } from '../playback/timeline/transport.tsx';
import { TopBar } from './header/top-bar.tsx';

export function App({ session }: { readonly session: Session }): ReactNode {
  const route = useRoute();
  const shown = coveringSession(route) ?? session;
  useEffect(() => () => shown.pause(), [shown]);
  // Other screens, and a run that is still opening, have no ring to show yet.
  const defersRest = route.screen === LAB.screen && shown === session && !pendingStage.get(session).awaitsRun;
  return (
    <Shell session={shown}>
      <RingFirst defersRest={defersRest}>
        <OpenScreen key={keyOf(shown)} />
      </RingFirst>
      <SessionContext value={session}>
        <PageScreen />
      </SessionContext>
      <Overlays />
    </Shell>
  );
}

const sessionKeys = new WeakMap<Session, number>();
let lastSessionKey = 0;

/** The state of a screen with a run belongs to one session, so React must mount that screen again for another. */
function keyOf(session: Session): number | undefined {
  if (!sessionKeys.has(session)) sessionKeys.set(session, ++lastSessionKey);
  return sessionKeys.get(session);
}

function OpenScreen(): ReactNode {
  const session = useSession();
  const screen = screenNamed(useRoute().screen);
  useEffect(loadRestSoon, []);
  useEffect(() => reloadWhenStuck(session), [session]);
  useFirstPicture();
  useRuleLinks();
  useDocumentTitle(screen);
  return screen.showsRun && <StageScreen screen={screen} />;
}

function StageScreen({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const isOwnRun = useIsOwnRun();
  const body = <ScreenBody screen={screen} />;
  return (
    <Workspace
      mode={screen.place === 'whole-window' ? 'hidden' : 'panels'}
      header={<TopBar screen={screen} />}
      footer={isOwnRun && <Transport />}
      aside={screen.place === 'beside-stage' ? body : undefined}
    >
      {screen.place === 'whole-window' && (
        <>
          <EarlyKeys />
          {body}
        </>
      )}
      <ShortcutListener />
      <AfterRing>
        <Autoplay />
      </AfterRing>
    </Workspace>
  );
}

/**
 * A screen without a run. The run waits behind it, paused.
 * Under a rule the screen is hidden and its effects stop, but it keeps its state. A screen with a run keeps its state in its session.
 */
function PageScreen(): ReactNode {
  const session = useSession();
  const open = useRoute();
  const route = open.covered ?? open;
  const isCovered = route !== open;
  const screen = screenNamed(route.screen);
  const [lastShown, setLastShown] = useState<Route>();
  if (!isCovered && route !== lastShown) setLastShown(route);
  useEffect(() => {
    if (!screen.showsRun && session.store.getState().playing) session.pause();
  }, [session, screen]);
  // After a reload, the covered screen has no state to keep.
  if (screen.showsRun || (isCovered && route !== lastShown)) return null;
  return (
    <Activity mode={isCovered ? 'hidden' : 'visible'}>
      <div className={`${styles.frame} page-frame`}>
        {!isCovered && (
          <>
            <TopBar screen={screen} />
            <ParameterNotice />
            <OfflineNotice />
            <StorageNotice />
          </>
        )}
        <CoveredRouteContext value={open.covered}>
          <ScreenBody screen={screen} />
        </CoveredRouteContext>
      </div>
    </Activity>
  );
}

function useDocumentTitle(screen: FeatureScreen): void {
  const { screen: words, language } = useText();
  const name = usePageName() ?? screen.title[language];
  const title = screen === LAB_SCREEN ? words.pageTitle : `${name} · ${words.name}`;
  useEffect(() => {
    document.title = title;
  }, [title]);
}

/** Removes the static picture of the first visit (first-picture.css) once the run is drawn. */
function useFirstPicture(): void {
  const isOpening = useIsStagePending();
  useEffect(() => {
    const remove = () => document.getElementById('first-picture')?.remove();
    if (!isOpening) remove();
    return remove;
  }, [isOpening]);
}

let hasAutoplayed = false;

/** Plays the opening election on a first visit in the Simple layout, unless the user prefers reduced motion. */
function Autoplay(): null {
  const session = useSession();
  const isSimple = !useMoreDetail();
  const isFirst = useStore(session.store, (state) => state.isFirst && state.status === 'ready');
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the first picture starts to play.
  useEffect(() => {
    if (!isFirst || hasAutoplayed) return;
    hasAutoplayed = true;
    if (isSimple && currentRoute().screen === LAB.screen && !matchMedia('(prefers-reduced-motion: reduce)').matches) session.play();
  }, [session, isFirst]);
  return null;
}
