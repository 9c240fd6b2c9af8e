/** Whether this page presents. Full screen is separate: the browser may end it at any time, and the presentation continues. */
import { create } from 'zustand';

const store = create<{ readonly on: boolean }>(() => ({ on: false }));

export function usePresenting(): boolean {
  return store((state) => state.on);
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
const { keyboard } = navigator as { readonly keyboard?: { lock?(keys: readonly string[]): Promise<void>; unlock?(): void } };

function enterFullScreen(): void {
  void document.documentElement.requestFullscreen?.().catch(() => undefined);
  // With the lock, Esc reaches the page and can close an overlay without ending full screen.
  void keyboard?.lock?.(['Escape']).catch(() => undefined);
}

function leaveFullScreen(): void {
  keyboard?.unlock?.();
  if (document.fullscreenElement) void document.exitFullscreen().catch(() => undefined);
}
