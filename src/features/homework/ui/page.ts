/** The entry point of the homework screen, which src/ui/homework-entry.tsx loads on demand. */
import { useEffect } from 'react';
import { openInput } from '#input';
import type { HomeworkRequest } from '#ui/homework-entry.tsx';
import { setCreating } from '#ui/state/creating.ts';
import { showInstead } from '#ui/state/instead.ts';
import { leaveLesson } from '#ui/state/open-lesson.ts';
import { receivedInText } from '../core/index.ts';
import { addLesson, openInputFiles, receive, reportInputError } from './opening.ts';
import { HomeworkScreen } from './screen.tsx';
import { showView } from './state.ts';
import { storedView } from './storage.ts';
import { useHomeworkWords } from './words.ts';

/** Carries out the request, then gives way to the screen. */
export function Page({ request }: { readonly request: HomeworkRequest }): null {
  const { theLink } = useHomeworkWords();
  useEffect(() => void open(request, theLink), [request, theLink]);
  return null;
}

async function open(request: HomeworkRequest, linkName: string): Promise<void> {
  leaveLesson();
  // An open draft would take over the stage when a lesson of the assignment ends.
  setCreating(null);
  if (request.type === 'resume') {
    const { view, assignment } = storedView();
    showView(view === 'solve' && assignment === undefined ? 'compose' : view, assignment);
  } else showView(request.type === 'compose' ? 'compose' : 'solve', undefined);
  if (request.type === 'link') receive(receivedInText(linkName, request.fragment));
  if (request.type === 'files') await openInput(request.sources).then(openInputFiles).catch(reportInputError);
  if (request.type === 'compose' && request.lesson !== undefined) await addLesson(request.lesson);
  showInstead(HomeworkScreen);
}
