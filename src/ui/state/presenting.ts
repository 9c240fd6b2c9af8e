/** Whether this page presents. Full screen is separate: the browser may end it at any time, and the presentation continues. */
import { create } from 'zustand';
import { attempt, attemptNow } from '#session';

const store = create(() => ({ on: false, isFullScreenRefused: false }));

/** Milliseconds that the browser may take to answer. */
const TIMEOUT = 3_000;

export function usePresenting(): boolean {
  return store((state) => state.on);
}

export function useFullScreenRefused(): boolean {
  return store((state) => state.isFullScreenRefused);
}

export function present(): void {
  store.setState({ on: true });
  enterFullScreen();
}

export function stopPresenting(): void {
  store.setState({ on: false });
  leaveFullScreen();
}

export function toggleFullScreen(): void {
  if (document.fullscreenElement) leaveFullScreen();
  else enterFullScreen();
}

/** The Keyboard Lock API, which only some browsers have. */
function keyboard(): { lock(keys: readonly string[]): Promise<void>; unlock(): void } | undefined {
  return Reflect.get(navigator, 'keyboard');
}

function enterFullScreen(): void {
  // Browsers refuse full screen without a click or a key, as when a link opens a presentation. The next request may well succeed.
  const hasGesture = navigator.userActivation?.isActive !== false;
  void attempt(() => document.documentElement.requestFullscreen().then(() => true), TIMEOUT).then((isGranted) =>
    store.setState({ isFullScreenRefused: hasGesture && isGranted !== true && !document.fullscreenElement }),
  );
  // With the lock, Esc reaches the page and can close an overlay without ending full screen.
  void attempt(() => keyboard()?.lock(['Escape']), TIMEOUT);
}

function leaveFullScreen(): void {
  attemptNow(() => keyboard()?.unlock());
  if (document.fullscreenElement) void attempt(() => document.exitFullscreen(), TIMEOUT);
}
