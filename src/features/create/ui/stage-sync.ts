/** Connects a draft to the stage: the stage follows the text, and the author's commands are recorded when a card is added. */
import { useEffect, useRef } from 'react';
import { bookmarksOf, framesOfActs, type Outline, type Position, printScenarioFile, type Scenario, scenesIn, withRun } from '#scenario';
import { lastCommonFrame, type Session } from '#session';
import type { FrameNumber } from '#sim';
import { currentView } from '#ui/current-view.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { analyse } from './analysis.ts';
import { runRequest } from './open-draft.ts';

/** The values that `lastCommonFrame` returns for the same run, and for runs with different clusters or seeds. */
export const SAME_RUN = Number.MAX_SAFE_INTEGER;
export const OTHER_RUN = -1;

/** Opens the draft's run whenever an edit changes it, and marks its scenes. Returns the last frame that it shares with the stage. */
export function useStageSync(outline: Outline | undefined): FrameNumber {
  const session = useSession();
  const shown = useSessionState(() => session.scenario());
  const previous = useRef<Scenario>(undefined);
  useEffect(() => {
    if (outline === undefined) return;
    const [before, isRequested] = [previous.current, runRequest.isPending];
    [previous.current, runRequest.isPending] = [outline.scenario, false];
    const differsFrom = (other: Scenario): boolean => lastCommonFrame(other, outline.scenario) !== SAME_RUN;
    if (isRequested) void showRun(session, outline);
    else if (before !== undefined && differsFrom(before) && differsFrom(session.scenario()))
      void showRun(session, outline, session.store.getState().cursor);
    else if (before !== undefined && before.name === session.scenario().name && before.name !== outline.scenario.name)
      void rename(session, outline.scenario.name);
  }, [session, outline]);
  const common = outline === undefined ? SAME_RUN : lastCommonFrame(outline.scenario, shown);
  // biome-ignore lint/correctness/useExhaustiveDependencies: opening a run clears the bookmarks, so `shown` counts too.
  useEffect(() => {
    if (outline !== undefined && common !== OTHER_RUN)
      session.bookmarks.replace(bookmarksOf(scenesIn(outline.rows).filter(({ frame }) => frame <= common)));
  }, [session, outline, common, shown]);
  return common;
}

/** Opens the draft's run, by default at its first scene. */
export async function showRun(session: Session, { scenario, rows, openingView }: Outline, frame?: FrameNumber): Promise<void> {
  const [first] = scenesIn(rows);
  await session.openScenario(scenario, frame ?? first?.frame ?? startOf(scenario), { addsBrowserEntry: false });
  if (first === undefined) session.chooseView(openingView);
}

/** The header shows the name of the run. */
async function rename(session: Session, name: string): Promise<void> {
  const { cursor, view, region } = session.store.getState();
  await session.openScenario({ ...session.scenario(), name }, cursor, { addsBrowserEntry: false });
  session.chooseRegion(region);
  session.chooseView(view);
}

/** Given logs are shown once their nodes have started; a node that is down never does. */
function startOf(scenario: Scenario): FrameNumber {
  const { given } = scenario.cluster;
  return given === undefined || scenario.acts.length > 0 ? framesOfActs(scenario) : given.filter(({ down }) => !down).length;
}

export function positionOf(session: Session): Position {
  const { cursor, region } = session.store.getState();
  const { name, target } = currentView(session);
  return { frame: cursor, region, view: { name, ...(target !== undefined && { target }) } };
}

/** Returns the outline with the run that the stage shows. A draft without scenes can take over any run. */
export async function withShownRun(session: Session, outline: Outline): Promise<Outline | undefined> {
  const scenario = { ...session.scenario(), name: outline.title };
  const common = lastCommonFrame(outline.scenario, scenario);
  if (common === SAME_RUN) return outline;
  if (common !== OTHER_RUN) return withRun(outline, scenario, common);
  return scenesIn(outline.rows).length > 0 ? undefined : (await analyse(printScenarioFile({ scenario })))?.outline;
}
