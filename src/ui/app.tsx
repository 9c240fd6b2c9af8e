/** The laboratory page: the workspace with its top bar and transport, the dialogs, and Present. */
import { Suspense, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Session } from '#session';
import { useInstead } from './instead.ts';
import { later, loadRestSoon } from './later.ts';
import { useLayout } from './layout/layout.ts';
import { Workspace } from './layout/workspace.tsx';
import { useLesson } from './open-lesson.ts';
import { openDialog, usePageDialog } from './page-dialogs.ts';
import { usePresenting } from './present/presenting.ts';
import { Shell } from './shell.tsx';
import { TopBar } from './top/top-bar.tsx';
import './styles/print.css';
import { Transport } from './timeline/transport.tsx';

const Aids = later(
  async () => (await import('./soon.ts')).Aids,
  () => (usePageDialog() === null ? 'nowhere' : 'page'),
);
const Present = later(async () => (await import('./present/present.tsx')).Present, 'page');

export function App({ session }: { readonly session: Session }) {
  const Instead = useInstead();
  return <Shell session={session}>{Instead === undefined ? <Screen session={session} /> : <Instead />}</Shell>;
}

function Screen({ session }: { readonly session: Session }) {
  useEffect(loadRestSoon, []);
  useFirstPicture(session);
  useAutoplay(session);
  const presenting = usePresenting();
  const { open: lesson } = useLesson();
  const isSimple = useLayout(({ name }) => name === 'learn');
  const isLessonPaced = isSimple && lesson !== null && lesson.kind !== 'challenges';
  return (
    <Workspace
      mode={presenting ? 'hidden' : 'panels'}
      header={<TopBar onHelp={() => openDialog('help')} />}
      footer={!isLessonPaced && <Transport />}
    >
      <Suspense>{presenting && <Present />}</Suspense>
      <Suspense>
        <Aids />
      </Suspense>
    </Workspace>
  );
}

/** Removes the static picture of the first visit (first-picture.css) once the run is drawn. */
function useFirstPicture(session: Session): void {
  const isOpening = useStore(session.store, ({ status }) => status === 'opening');
  useEffect(() => {
    const remove = () => document.getElementById('first-picture')?.remove();
    if (!isOpening) remove();
    return remove;
  }, [isOpening]);
}

/** Plays the opening election on a first visit in the Simple layout, unless the user prefers reduced motion. */
function useAutoplay(session: Session): void {
  const isSimple = useLayout(({ name }) => name === 'learn');
  const isFirst = useStore(session.store, (state) => state.isFirst && state.status === 'ready');
  const hasBegun = useRef(false);
  const { open: lesson } = useLesson();
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the first picture starts to play.
  useEffect(() => {
    if (!isFirst || hasBegun.current) return;
    hasBegun.current = true;
    if (isSimple && lesson === null && !matchMedia('(prefers-reduced-motion: reduce)').matches) session.play();
  }, [session, isFirst]);
}
