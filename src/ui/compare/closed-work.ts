import { currentRoute, LAB } from '#page/route.ts';
import type { Session } from '#session';
import { storyOf } from '../state/comparison/comparison.ts';
import { coveringSession } from '../state/cover.ts';

/** If `closed` was the session of a changed rule, the laboratory says how to return to that work. */
export async function noteClosedWork(closed: Session): Promise<void> {
  const route = currentRoute();
  const shown = coveringSession(route) ?? closed.forNewRun();
  const isChanged = closed.store.getState().canUndo && storyOf(closed) === undefined;
  if (!isChanged || closed === closed.forNewRun() || closed === shown || route.screen !== LAB.screen) return;
  await shown.idle();
  shown.store.setState(({ notice }) => ({ notice: notice ?? { code: 'rule-closed', detail: '' } }));
}
