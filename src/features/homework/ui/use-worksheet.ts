/** Plays the lessons of an assignment in the page's language. */
import { useEffect, useState } from 'react';
import { features } from '#ui/installed-features.ts';
import { useText } from '#ui/session-context.tsx';
import { type Assignment, BrokenLessonError, type Worksheet, worksheetOf } from '../core/index.ts';
import { notify } from './state.ts';

/** Returns undefined until the worksheet is ready. If that fails, the screen's notice says why. */
export function useWorksheet(assignment: Assignment | undefined): Worksheet | undefined {
  const { language } = useText();
  const [sheet, setSheet] = useState<Worksheet>();
  const { items, seed } = assignment ?? {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: typing a title must not play the lessons again.
  useEffect(() => {
    if (assignment === undefined) return undefined;
    let isCurrent = true;
    worksheetOf(assignment, language, features().loadProgram).then(
      (ready) => isCurrent && setSheet(ready),
      (error: unknown) => notify((words) => (error instanceof BrokenLessonError ? words.broken(error.item, error.line) : String(error))),
    );
    return () => {
      isCurrent = false;
    };
  }, [items, seed, language]);
  return sheet?.assignment.seed === seed && sheet?.assignment.items === items ? sheet : undefined;
}
