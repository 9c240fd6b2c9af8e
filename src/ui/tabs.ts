/** The panels that share places on the screen, and which of them shows in each place. A panel is put in by one line in layout/panels.tsx. */

import { create } from 'zustand';
import { pageParameter } from '#page/address.ts';
import type { Catalogue, FirstPageCatalogue } from '#view/text';
import type { Feature } from './feature.ts';
import { type FeatureId, features } from './installed-features.ts';

/** Two places hold panels: the left one for acting and for what happened, the right one for state. */
export const DOCKS = ['left', 'right'] as const;
export type Dock = (typeof DOCKS)[number];

const PAGE_TABS = {
  events: 'left',
  why: 'left',
  client: 'left',
  groups: 'left',
  network: 'left',
  time: 'left',
  logs: 'right',
  cluster: 'right',
  details: 'right',
  leader: 'right',
  'space-time': 'right',
  disk: 'right',
  text: 'right',
  legend: 'right',
  rules: 'right',
} as const satisfies Record<string, Dock>;

export type TabName = keyof typeof PAGE_TABS | FeatureId;

export const TABS = { ...PAGE_TABS, ...Object.fromEntries(features().list.map(({ id, dock }) => [id, dock])) } as Readonly<
  Record<TabName, Dock>
>;

export const TAB_NAMES = Object.keys(TABS) as readonly TabName[];

export function tabTitle({ layout, language }: FirstPageCatalogue, tab: TabName): string {
  const feature: Feature | undefined = features().list.find(({ id }) => id === tab);
  return feature?.title[language] ?? layout.tabs[tab as keyof typeof PAGE_TABS];
}

/** With a line about what it shows; its words come later than the page. */
export function panelWords(text: Catalogue, tab: TabName): { readonly title: string; readonly about: string } {
  const feature: Feature | undefined = features().list.find(({ id }) => id === tab);
  const about =
    feature === undefined ? text.top.panels[tab as keyof typeof PAGE_TABS] : (feature.forClients ?? feature.opensFiles)?.[text.language];
  return { title: tabTitle(text, tab), about: about ?? '' };
}

interface Tabs {
  readonly left: TabName;
  readonly right: TabName;
  /** The one opened last, for screens that have a single place for all. */
  readonly last: TabName;
}

const FIRST: Tabs = { left: 'events', right: 'cluster', last: 'logs' };
const store = create<Tabs>(() => FIRST);

/** `all`: every panel in one place. */
export function useTab(dock: Dock | 'all'): TabName {
  return store((state) => state[dock === 'all' ? 'last' : dock]);
}

/** Puts a panel in front, also where its place is folded away. */
export function openTab(tab: TabName): void {
  chooseTab(tab);
  for (const listener of listeners) listener(tab);
}

/** Puts a panel in front of the others of its place, and leaves the place as it is. */
export function chooseTab(tab: TabName): void {
  store.setState({ [TABS[tab]]: tab, last: tab });
}

export function tabIcon(tab: TabName): { readonly name: keyof typeof PAGE_TABS } | { readonly path: string } {
  const feature = features().list.find(({ id }) => id === tab);
  return feature === undefined ? { name: tab as keyof typeof PAGE_TABS } : { path: feature.icon };
}

/** Things are selected in the panel that is in front of this dock, so nothing takes its place for them. */
export function isSelectedIn(): boolean {
  return isInFront('space-time') || features().list.some((feature: Feature) => feature.selects && isInFront(feature.id as FeatureId));
}

const listeners = new Set<(tab: TabName) => void>();

export function onOpenTab(listener: (tab: TabName) => void): void {
  listeners.add(listener);
}

export function lastTab(): TabName {
  return store.getState().last;
}

/** True where it is the panel that shows, of those that share its place. */
export function isInFront(tab: TabName): boolean {
  const { [TABS[tab]]: front } = store.getState();
  return front === tab;
}

/** The panel that the page parameter `tab` names. */
export function tabInAddress(): TabName | undefined {
  const tab = pageParameter('tab') ?? '';
  return isTab(tab) ? tab : undefined;
}

function isTab(name: string): name is TabName {
  return Object.hasOwn(TABS, name);
}
