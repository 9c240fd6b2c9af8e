/** Keys while a lesson is open; they come before those of the page, whose arrows would go past the step, and show the answer. */
import { useEffect, useRef } from 'react';
import { useSession } from '../session-context.tsx';
import { nodeInside } from '../stage/zoom/inside.ts';
import { leaveLesson } from '../state/open-lesson.ts';

interface Ways {
  /** Undefined: something is asked first. */
  readonly onGoOn: (() => void) | undefined;
  readonly onBack: () => void;
}

export function useLessonKeys(ways: Ways): void {
  const session = useSession();
  const now = useRef(ways);
  now.current = ways;
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const { key, target } = event;
      if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || isElsewhere(target)) return;
      const { playing, selection } = session.store.getState();
      const { onGoOn, onBack } = now.current;
      if (key === 'Escape' && selection === null && nodeInside(session) === 0) leaveLesson();
      else if (key === 'ArrowRight' || key === 'ArrowLeft') {
        const step = key === 'ArrowRight' ? 1 : -1;
        if (!focusChoice(target, step)) (step === 1 ? onGoOn : onBack)?.();
      } else if (key === ' ' && !(target instanceof HTMLButtonElement)) {
        if (playing) session.pause();
        else onGoOn?.();
      } else return;
      event.preventDefault();
      event.stopPropagation();
    };
    window.addEventListener('keydown', press, true);
    return () => window.removeEventListener('keydown', press, true);
  }, [session]);
}

/** In a dialog or a menu, or where the arrows move something. */
function isElsewhere(target: EventTarget | null): boolean {
  if (document.querySelector('dialog[open], [role="dialog"], [role="menu"]') !== null) return true;
  return (
    target instanceof HTMLElement &&
    target.closest('input, textarea, select, [data-code-editor], [role="tablist"], [role="separator"], [role="grid"]') !== null
  );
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
