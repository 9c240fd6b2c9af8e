/**
 * What the side panel shows: the inspector of the selection, a tool in its place, Events, or the legend.
 * `openTab` takes the values of the page parameter `tab`, each of which names a place on the screen.
 */
import { create } from 'zustand';
import type { Catalogue } from '#view/text';
import type { Feature } from './feature.ts';
import { type FeatureId, features } from './installed-features.ts';
import { isKeyboardInUse } from './state/keyboard-use.ts';

/** The page's own tools, in the order of the Details menu. Each replaces the inspector until it is closed. */
const PAGE_TOOLS = ['client', 'outcome', 'why', 'rules', 'groups', 'time', 'text'] as const;

/** The other places. `panels/follow-tabs.ts` opens those that depend on the run. */
const PLACES = ['events', 'network', 'legend', 'details', 'cluster', 'leader', 'disk', 'logs', 'space-time'] as const;

export type ToolName = (typeof PAGE_TOOLS)[number] | FeatureId;
export type TabName = ToolName | (typeof PLACES)[number];
export type PageTool = (typeof PAGE_TOOLS)[number];

export const TOOL_NAMES: readonly ToolName[] = [...PAGE_TOOLS, ...features().list.map(({ id }) => id)];
export const TAB_NAMES: readonly TabName[] = [...PLACES, ...TOOL_NAMES];

export interface SidePanelState {
  readonly pane: 'inspector' | 'events' | 'legend';
  readonly tool: ToolName | null;
  /** Events lists the messages in flight instead. */
  readonly showsFlights: boolean;
  /** The user has opened the panel. More detail shows it in any case. */
  readonly isOpened: boolean;
  /** Whether a node's inspector shows its files. */
  readonly showsDisk: boolean;
  /** The place that was opened last; a new object for each request. It takes the focus if the user opened it by keyboard. */
  readonly request: { readonly tab: TabName; readonly takesFocus: boolean } | null;
}

const store = create<SidePanelState>(() => ({
  pane: 'inspector',
  tool: null,
  showsFlights: false,
  isOpened: false,
  showsDisk: false,
  request: null,
}));

export const useSidePanel: <T>(selector: (state: SidePanelState) => T) => T = store;
export const sidePanel: () => SidePanelState = store.getState;
export const onSidePanelChange: (listener: (state: SidePanelState, before: SidePanelState) => void) => () => void = store.subscribe;
export const changeSidePanel: (changes: Partial<SidePanelState>) => void = store.setState;

/** Shows a place that the user has asked for, also where the side panel is closed. */
export function openTab(tab: TabName): void {
  store.setState({ ...changesFor(tab), request: { tab, takesFocus: isKeyboardInUse() } });
}

/** Shows a place that the user has not asked for, as a lesson's step does. The focus stays where it is. */
export function revealTab(tab: TabName): void {
  store.setState({ ...changesFor(tab), request: { tab, takesFocus: false } });
}

function changesFor(tab: TabName): Partial<SidePanelState> {
  if (tab === 'logs' || tab === 'space-time' || featureOf(tab)?.isViewOnly) return { isOpened: false };
  if (tab === 'legend') return { isOpened: true, pane: 'legend' };
  if (tab === 'events' || tab === 'network') return { isOpened: true, pane: 'events', showsFlights: tab === 'network' };
  return {
    isOpened: true,
    pane: 'inspector',
    tool: featureOf(tab)?.isInClient ? 'client' : (TOOL_NAMES.find((name) => name === tab) ?? null),
    ...(tab === 'disk' && { showsDisk: true }),
  };
}

/** Returns the panel to the inspector, and hides it where it is not always shown. */
export function closeSidePanel(): void {
  store.setState({ isOpened: false, pane: 'inspector', tool: null });
}

/** A long tool takes the room of the logs. Client and Groups stay beside them, because their commands change them. */
export function isLongTool({ isOpened, pane, tool }: SidePanelState): boolean {
  return isOpened && pane === 'inspector' && tool !== null && tool !== 'client' && tool !== 'groups';
}

/** The value of `tab` that opens what the panel shows now. */
export function shownTab(): TabName {
  const { pane, tool, showsFlights, request } = store.getState();
  if (pane === 'events') return showsFlights ? 'network' : 'events';
  if (pane === 'legend') return pane;
  return tool ?? PLACES.slice(3).find((place) => place === request?.tab) ?? 'details';
}

export function featureOf(tab: TabName): Feature | undefined {
  return features().list.find(({ id }) => id === tab);
}

type PageTab = Exclude<TabName, FeatureId>;

export function tabTitle({ layout, language }: Catalogue, tab: TabName): string {
  return featureOf(tab)?.title[language] ?? layout.tabs[tab as PageTab];
}

/** The title of a place, and a line about what it shows. */
export function panelWords(text: Catalogue, tab: TabName): { readonly title: string; readonly about: string } {
  const feature = featureOf(tab);
  const about = feature === undefined ? text.top.panels[tab as PageTab] : (feature.about ?? feature.forClients)?.[text.language];
  return { title: tabTitle(text, tab), about: about ?? '' };
}
