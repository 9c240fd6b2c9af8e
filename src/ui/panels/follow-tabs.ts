/** Keeps the side panel and the run in step: the inspector follows the selection, and some places select something or change the view. */

import { useEffect, useLayoutEffect } from 'react';
import { pageParameter } from '#page/address.ts';
import { isViewAvailable, type ViewName } from '#scenario';
import type { Selection, Session } from '#session';
import { leaderOf } from '#sim';
import { switchView } from '../actions/switch-view.ts';
import { currentView } from '../current-view.ts';
import { features } from '../installed-features.ts';
import { barTargetOf } from '../stage/ring/bar-target.ts';
import { hasMoreDetail } from '../state/layout.ts';
import { useLesson } from '../state/open-lesson.ts';
import { isPresenting } from '../state/presenting.ts';
import { describeStep } from '../state/steps/step.ts';
import { changeSidePanel, closeSidePanel, featureOf, revealTab, sidePanel, TAB_NAMES, type TabName, useSidePanel } from '../tabs.ts';
import { usePanelFocus } from './panel-focus.ts';

const LINKED_TAB = TAB_NAMES.find((tab) => tab === pageParameter('tab'));
if (LINKED_TAB !== undefined) revealTab(LINKED_TAB);
const LINKED_REQUEST = sidePanel().request;

const handled = new WeakSet<object>();

export function useFollowTabs(session: Session): void {
  useCloseForLesson();
  usePanelFocus();
  const request = useSidePanel((state) => state.request);
  useEffect(() => {
    if (request === null || handled.has(request)) return;
    handled.add(request);
    void session.idle().then(() => {
      if (sidePanel().request !== request) return;
      showFeatureView(session, request.tab, request === LINKED_REQUEST);
      showInRun(session, request.tab);
    });
  }, [session, request]);
  useFollowSelection(session);
}

export function useFollowSelection(session: Session | undefined): void {
  useEffect(
    () =>
      session?.store.subscribe(({ selection, cursor }, before) => {
        if (selection !== before.selection) followSelection(session, selection);
        else if (cursor > before.cursor && isMessageGone(session)) session.select(null);
      }),
    [session],
  );
}

/** Returns true if the selection is a message that is not in flight at the step shown. */
function isMessageGone(session: Session): boolean {
  const { selection, cursor } = session.store.getState();
  return selection?.type === 'message' && !session.frame(cursor).flights.some(({ id }) => id === selection.message);
}

/** Returns true if the inspector has something to describe. A message must be in flight, or have caused the step. */
export function hasInspectedSelection(session: Session): boolean {
  const { selection, cursor } = session.store.getState();
  if (selection?.type !== 'message' || !isMessageGone(session)) return selection !== null;
  const { event } = describeStep(session, cursor).decision.frame;
  return event.type === 'deliver' && event.flight.id === selection.message;
}

/** A lesson begins with the panel closed, unless its link opens it. This runs before the effect with which a step opens a panel. */
function useCloseForLesson(): void {
  const { open: lesson } = useLesson();
  useLayoutEffect(() => {
    if (lesson === null || handled.has(lesson)) return;
    handled.add(lesson);
    if (!lesson.resumes || sidePanel().request !== LINKED_REQUEST) closeSidePanel();
  }, [lesson]);
}

/** The name of a feature means its view in a link, and wherever the feature has nothing else to show. */
function showFeatureView(session: Session, tab: TabName, isLinked: boolean): void {
  const feature = features().list.find(({ id }) => id === tab);
  if (feature?.view === undefined) return;
  const { name } = feature.view;
  const isAvailable = isViewAvailable(name, session.setup());
  if (feature.isViewOnly && !isAvailable) changeSidePanel({ isOpened: true, pane: 'inspector', tool: feature.id });
  else if (feature.isViewOnly && currentView(session).name !== name) switchView(session, name);
  else if (isLinked && isAvailable) showView(session, name);
}

/** A view that the link or the user has chosen stays. */
function showView(session: Session, name: ViewName): void {
  if (session.store.getState().view === null) switchView(session, name);
}

function showInRun(session: Session, tab: TabName): void {
  const { selection, cursor } = session.store.getState();
  const leader = leaderOf(session.frame(cursor))?.id;
  const selected = selection?.type === 'node' || selection?.type === 'entry' ? selection.node : undefined;
  if (tab === 'space-time') switchView(session, tab);
  if (tab === 'leader') session.select({ type: 'node', node: leader ?? selected ?? 1 });
  if (tab === 'disk') {
    const { name, target } = currentView(session);
    session.select({ type: 'node', node: selected ?? (name === 'disk' ? target : leader) ?? 1 });
    showView(session, 'disk');
  }
  if (tab !== 'cluster') return;
  session.select(null);
  changeSidePanel({ isOpened: true });
}

function followSelection(session: Session, selection: Selection | null): void {
  const { pane, tool, isOpened } = sidePanel();
  // The bar of actions has Details, which opens the inspector.
  if (!isOpened && (isPresenting() || (!hasMoreDetail(session) && barTargetOf(session) !== undefined))) return;
  if (selection === null) {
    if (pane === 'inspector' && tool === null) changeSidePanel({ isOpened: false });
  } else if (!staysOnSelection(session, selection)) changeSidePanel({ isOpened: true, pane: 'inspector', tool: null });
}

/** Returns true if the selection was probably made in what the panel shows, or is needed there. */
function staysOnSelection(session: Session, { type }: Selection): boolean {
  const { pane, tool, showsFlights, isOpened } = sidePanel();
  // Events are selected in the space-time diagram to see their causes, which needs its full width.
  if (type === 'event' && (pane === 'events' || tool === 'why' || (!isOpened && currentView(session).name === 'space-time'))) return true;
  if (pane === 'legend') return false;
  if (pane === 'events') return showsFlights && type === 'message';
  if (tool === 'rules' || tool === 'time' || tool === 'client') return type !== 'node';
  return tool !== null && (tool === 'text' || featureOf(tool)?.selects === true);
}
