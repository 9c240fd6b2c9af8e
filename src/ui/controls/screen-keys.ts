/** The keys of a lesson or a presentation. They come after the focused control and before the laboratory's shortcuts. */
import { useLayoutEffect, useRef } from 'react';
import { belongsToControl, isDialogOpen, isFocusedByClick } from './focused-control.ts';

/** `browser`: neither the screen nor a shortcut acts, so the key keeps its default effect. Undefined leaves the key to the shortcuts. */
export type KeyEffect = (() => void) | 'browser' | undefined;

interface ScreenKeys {
  readonly effectOf: (event: KeyboardEvent) => KeyEffect;
  readonly reserved: readonly string[];
}

let screen: { readonly current: ScreenKeys } | undefined;

/** `effectOf` gets no key with Ctrl, Alt or Meta. The `reserved` keys work even in a text field or a menu. */
export function useScreenKeys(effectOf: ScreenKeys['effectOf'], reserved: readonly string[] = []): void {
  const keys = useRef({ effectOf, reserved });
  keys.current = { effectOf, reserved };
  useLayoutEffect(() => setScreenKeys(keys), []);
}

/** Returns a function that removes the keys, unless another screen has replaced them. */
export function setScreenKeys(keys: { readonly current: ScreenKeys }): () => void {
  screen = keys;
  return () => {
    if (screen === keys) screen = undefined;
  };
}

/** Gives a key to the screen, or else to the shortcuts. Neither gets Esc, which belongs to the stack in escape-stack.ts. */
export function routeKey(event: KeyboardEvent, pressShortcut: () => void): void {
  if (event.key !== 'Escape' && !pressScreenKey(event)) pressShortcut();
}

/** True for the keys that the screen gets before a custom control: a click on the picture must not take the arrows from a presenter. */
export function goesToScreenFirst({ key, target }: KeyboardEvent): boolean {
  return isFocusedByClick(target) || screen?.current.reserved.includes(key) === true;
}

/** Returns true if the screen has dealt with the key. */
export function pressScreenKey(event: KeyboardEvent): boolean {
  if (screen === undefined || event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return false;
  const { effectOf, reserved } = screen.current;
  const isTaken = reserved.includes(event.key) ? isDialogOpen() : belongsToControl(event);
  const effect = isTaken ? undefined : effectOf(event);
  if (effect === undefined) return false;
  event.stopPropagation();
  if (effect === 'browser') return true;
  consume(event);
  effect();
  return true;
}

/** Keeps the browser from acting on a key. */
export function consume(event: KeyboardEvent): void {
  event.preventDefault();
  // A button that was clicked would be pressed once more when the key comes up.
  if (event.key === ' ' && event.target instanceof HTMLElement && event.target.matches('button, input, summary')) event.target.blur();
}
