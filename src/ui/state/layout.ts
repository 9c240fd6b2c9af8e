/** How much the laboratory shows, and how much room the window has for it. */

import { useSyncExternalStore } from 'react';
import { create } from 'zustand';
import { pageParameter } from '#page/address.ts';
import { json, preference } from '#page/storage.ts';
import type { Session } from '#session';
import { stageScene, useStageScene } from './stage-scene.ts';

/** The values of the page parameter `layout`. `lab` turns on More detail, and `debug` also the space-time diagram under the ring. */
export const LAYOUTS = ['learn', 'lab', 'debug'] as const;
type LayoutName = (typeof LAYOUTS)[number];

const KEY = 'flotilla/layout';

/** Earlier releases also stored the places and sizes of their panels. Those fields are kept, but have no effect. */
const stored = preference<{ readonly name?: unknown }>(
  KEY,
  json((found) => (typeof found === 'object' && found !== null ? found : undefined)),
  {},
);

const layoutNamed = (name: unknown): LayoutName | undefined => LAYOUTS.find((each) => each === name);

/** Each tab starts with the stored layout and then keeps its own, so that a change in one does not rearrange another. */
const useLayoutStore = create<LayoutName>(() => layoutNamed(pageParameter('layout')) ?? layoutNamed(stored.get().name) ?? 'learn');

/** A lesson always has the default layout, and leaves the user's choice as it is. */
export function useLayoutName(): LayoutName {
  const name = useLayoutStore();
  return useStageScene(({ isLesson }) => isLesson) ? 'learn' : name;
}

export function useMoreDetail(): boolean {
  return useLayoutName() !== 'learn';
}

export function hasMoreDetail(session: Session): boolean {
  return useLayoutStore.getState() !== 'learn' && !stageScene.get(session).isLesson;
}

function setLayout(name: LayoutName): void {
  useLayoutStore.setState(name, true);
  stored.update((value) => ({ ...value, name }));
}

export function toggleMoreDetail(): void {
  setLayout(useLayoutStore.getState() === 'learn' ? 'lab' : 'learn');
}

/** Showing the diagram also turns on More detail. */
export function toggleDiagramBelow(): void {
  setLayout(useLayoutStore.getState() === 'debug' ? 'lab' : 'debug');
}

function mediaQuery(query: string): () => boolean {
  const list = matchMedia(query);
  const subscribe = (listener: () => void): (() => void) => {
    list.addEventListener('change', listener);
    return () => list.removeEventListener('change', listener);
  };
  return function useMatches() {
    return useSyncExternalStore(subscribe, () => list.matches);
  };
}

/** A phone or an upright tablet: one column. */
export const useIsNarrow = mediaQuery('(max-width: 899px)');

/** A phone, upright or on its side: the inspector is a sheet. */
export const useIsPhone = mediaQuery('(max-width: 699px), (max-width: 899px) and (max-height: 799px)');

/** An upright phone: the narration has no room beside the headline. */
export const useIsUprightPhone = mediaQuery('(max-width: 599px)');

export const useIsTouchScreen = mediaQuery('(pointer: coarse)');

/** The mode, the speed and Undo fit into the row of playback and commands. */
export const useHasLongRow = mediaQuery('(min-width: 1270px)');

/** That row has no room for both its labels and the buttons of Manual. */
export const useHasShortRow = mediaQuery('(900px <= width < 1080px)');

/** A page has room for its contents at the side. */
export const useHasRoomForContents = mediaQuery('(min-width: 1100px)');

/** A decision has its facts beside its rows, and its steps side by side (decision/form.module.css). */
export const useHasRoomForExercise = mediaQuery('(min-width: 900px) and (min-height: 480px)');

/** A chapter's figure has room for a stage with large nodes. */
export const useHasRoomForLargeFigure = mediaQuery('(min-width: 1100px) and (min-height: 700px)');

/** The header has room for the page's name beside its sail. */
export const useHasRoomForName = mediaQuery('(min-width: 1100px)');

/** There is room for Events in a column of its own. */
export const useIsWide = mediaQuery('(min-width: 1600px)');

/** A screen beside the stage has its full width (screen-aside.module.css). */
export const useIsDesktop = mediaQuery('(min-width: 1280px)');
