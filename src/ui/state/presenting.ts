/** Starts and ends Present. Full screen is separate: the browser may end it at any time, and the presentation continues. */

import { create } from 'zustand';
import { currentRoute, LAB, navigate, onRouteChange, type Route, useRoute } from '#page/route.ts';
import { attempt, attemptNow } from '#session';
import { RESUME_DECK } from './covered-stop.ts';
import { draftPreview } from './playable-draft.ts';

const SCREEN = 'present';

const store = create(() => ({ isFullScreenRefused: false }));

/** Milliseconds that the browser may take to answer. */
const TIMEOUT = 3_000;

export function usePresenting(): boolean {
  return useRoute().screen === SCREEN;
}

export function isPresenting(): boolean {
  return currentRoute().screen === SCREEN;
}

export function useFullScreenRefused(): boolean {
  return store((state) => state.isFullScreenRefused);
}

/** Presents the run of the open screen. The parameter `from` names that screen, and ending the presentation returns to it. */
export function present(): void {
  draftPreview.current?.();
  const { screen, parameters, data } = currentRoute();
  if (screen !== SCREEN) navigate({ screen: SCREEN, parameters: screen === LAB.screen ? {} : { ...parameters, from: screen }, data });
  enterFullScreen();
}

export function stopPresenting(): void {
  const {
    parameters: { from = LAB.screen, ...parameters },
    data,
  } = currentRoute();
  navigate({ screen: from, parameters, data });
}

onRouteChange((route, previous) => {
  // On its way to a slide's address, Present passes through the lecture's screen, which loads the deck.
  const isPresented = ({ screen, data }: Route): boolean => screen === SCREEN || data === RESUME_DECK;
  if (isPresented(previous) && !isPresented(route)) leaveFullScreen();
});

export function toggleFullScreen(): void {
  if (document.fullscreenElement) leaveFullScreen();
  else enterFullScreen();
}

/** Chromium's Keyboard Lock API. */
function keyboard(): { lock(keys: readonly string[]): Promise<void>; unlock(): void } | undefined {
  return Reflect.get(navigator, 'keyboard');
}

/** Other browsers lock the keyboard through this option. One that knows the option but cannot lock rejects the request. */
async function requestFullScreen(): Promise<void> {
  const options: FullscreenOptions & { readonly keyboardLock: 'browser' } = { keyboardLock: 'browser' };
  try {
    await document.documentElement.requestFullscreen(options);
  } catch (error) {
    if (!(error instanceof DOMException && error.name === 'NotSupportedError')) throw error;
    await document.documentElement.requestFullscreen();
  }
}

function enterFullScreen(): void {
  // Browsers refuse full screen without a click or a key, as when a link opens a presentation. The next request may well succeed.
  const hasGesture = navigator.userActivation?.isActive !== false;
  void attempt(() => requestFullScreen().then(() => true), TIMEOUT).then((isGranted) =>
    store.setState({ isFullScreenRefused: hasGesture && isGranted !== true && !document.fullscreenElement }),
  );
  // With the lock, Esc reaches the page and can close an overlay without ending full screen.
  void attempt(() => keyboard()?.lock(['Escape']), TIMEOUT);
}

function leaveFullScreen(): void {
  attemptNow(() => keyboard()?.unlock());
  if (document.fullscreenElement) void attempt(() => document.exitFullscreen(), TIMEOUT);
}
