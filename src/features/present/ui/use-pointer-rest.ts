/** Hides the pointer, and with it the controls, while the presenter does not use it. */
import { useEffect, useState } from 'react';
import { currentPresentation } from './presentation.ts';

/** The pointer rests this many milliseconds after the presentation has begun, and after its last movement. */
const REST_AFTER = { start: 4_000, movement: 2_500 };

const MOVEMENTS = ['pointermove', 'pointerdown', 'keydown'] as const;

function millisUntilRest(): number {
  const { since, movedAt = 0 } = currentPresentation();
  return Math.max(since + REST_AFTER.start, movedAt + REST_AFTER.movement) - Date.now();
}

export function useIsPointerResting(): boolean {
  const [isResting, setResting] = useState(() => millisUntilRest() <= 0);
  useEffect(() => {
    const rest = (): void => setResting(true);
    let timer = setTimeout(rest, millisUntilRest());
    const move = (event: Event): void => {
      if (event instanceof KeyboardEvent && event.key !== 'Tab') return;
      currentPresentation().movedAt = Date.now();
      setResting(false);
      clearTimeout(timer);
      timer = setTimeout(rest, millisUntilRest());
    };
    for (const type of MOVEMENTS) window.addEventListener(type, move);
    return () => {
      clearTimeout(timer);
      for (const type of MOVEMENTS) window.removeEventListener(type, move);
    };
  }, []);
  useEffect(() => {
    const root = document.documentElement;
    root.toggleAttribute('data-pointer-rests', isResting);
    return () => root.removeAttribute('data-pointer-rests');
  }, [isResting]);
  return isResting;
}
