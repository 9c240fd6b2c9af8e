/** The laboratory page: the workspace with its top bar and transport, the dialogs, and Present. */

import { Suspense, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Session } from '#session';
import { features } from './installed-features.ts';
import { setLayout, useLayout } from './layout/layout.ts';
import { Workspace } from './layout/workspace.tsx';
import { lazy, loadRestSoon } from './loading/lazy.ts';
import { Shell } from './shell.tsx';
import { setCreating, useCreating } from './state/creating.ts';
import { useInstead } from './state/instead.ts';
import { useLesson } from './state/open-lesson.ts';
import { openDialog, usePageDialog } from './state/page-dialogs.ts';
import { usePresenting } from './state/presenting.ts';
import { TopBar } from './top/top-bar.tsx';
import './styles/print.css';
import { Transport } from './timeline/transport.tsx';

const Aids = lazy(
  async () => (await import('./soon.ts')).Aids,
  () => (usePageDialog() === null ? 'nowhere' : 'page'),
);
const screenOf = (name: string) =>
  features()
    .all.flatMap(({ screens = [] }) => screens)
    .find((screen) => screen.name === name)?.load ?? (async () => () => null);
const Present = lazy(screenOf('present'), 'page');
const CreatePanel = lazy(screenOf('teach'), 'page');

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
  const draft = useShownDraft(isSimple);
  return (
    <Workspace
      mode={presenting ? 'hidden' : 'panels'}
      header={<TopBar onHelp={() => openDialog('help')} />}
      footer={!isLessonPaced && <Transport />}
      aside={draft === null ? undefined : <CreatePanel />}
    >
      <Suspense>{presenting && <Present />}</Suspense>
      <Suspense>
        <Aids />
      </Suspense>
    </Workspace>
  );
}

/** Create shares the screen with the Simple layout. A preview hides it for a while; another lesson or another layout closes it. */
function useShownDraft(isSimple: boolean): string | null {
  const { draft } = useCreating();
  const { open: lesson } = useLesson();
  const wasShown = useRef(false);
  useEffect(() => {
    const isReplaced = (lesson !== null && lesson.host === undefined) || (wasShown.current && !isSimple);
    wasShown.current = draft !== null && isSimple;
    if (draft !== null && isReplaced) setCreating(null);
    else if (draft !== null && !isSimple) setLayout('learn');
  }, [draft, lesson, isSimple]);
  return lesson === null && isSimple ? draft : null;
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
