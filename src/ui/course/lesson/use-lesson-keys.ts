/** The keys of a lesson. They replace the laboratory's arrows and Space, which would run past a question and show its answer. */
import { useEscape } from '../../controls/escape-stack.ts';
import { type KeyEffect, useScreenKeys } from '../../controls/screen-keys.ts';
import { useSession } from '../../session-context.tsx';
import { closeLesson } from './close-button.tsx';

interface LessonNavigation {
  /** Undefined while a question or a command is waiting. */
  readonly onGoOn: (() => void) | undefined;
  readonly onBack: () => void;
}

export function useLessonKeys({ onGoOn, onBack }: LessonNavigation): void {
  const session = useSession();
  useEscape('screen', closeLesson);
  useScreenKeys(({ key, target, shiftKey }): KeyEffect => {
    if (shiftKey) return undefined;
    if (key === 'ArrowRight') return () => focusChoice(target, 1) || onGoOn?.();
    if (key === 'ArrowLeft') return () => focusChoice(target, -1) || onBack();
    if (key !== ' ') return undefined;
    if (session.store.getState().playing) return () => session.pause();
    return onGoOn ?? 'browser';
  });
}

/** Among the choices of a question the arrows go from one to the next. */
function focusChoice(target: EventTarget | null, step: number): boolean {
  const group = target instanceof HTMLElement ? target.closest('[data-part="sentence"] fieldset') : null;
  if (group === null) return false;
  const choices = [...group.querySelectorAll<HTMLElement>('button:not([data-low])')];
  const at = choices.indexOf(target as HTMLElement);
  choices[(at + step + choices.length) % choices.length]?.focus();
  return true;
}
