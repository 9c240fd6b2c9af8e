/** The screens of the features, found by their folders: each a part of its own, fetched when it is opened. */
import type { ComponentType } from 'react';
import type { TakeProps } from '#ui/export/take.tsx';
import type { useStageLayout } from '#ui/stage/zoom/use-layout.ts';

/** What `ui/index.tsx` of a feature gives. */
export interface Screen {
  readonly Panel: ComponentType;
  /** Buttons that save its view as a picture. */
  readonly Picture?: ComponentType<TakeProps>;
  /** The feature's main view. It fills the stage. */
  readonly View?: ComponentType;
  /** The inside of a node in words, for the text view. */
  readonly Told?: ComponentType<{ readonly number: number }>;
  /** Stands over the stage in clusters that the feature is about. */
  readonly Bar?: ComponentType;
  /** Over the picture of clusters that have the feature's option. */
  readonly OnStage?: ComponentType<{ readonly layout: ReturnType<typeof useStageLayout> }>;
  /** Files that were dropped on the page. False: they are nothing that it can open. */
  readonly takeFiles?: (files: readonly File[]) => Promise<boolean>;
}

const SCREENS = import.meta.glob<Screen>('./*/ui/index.tsx');

export async function fetchScreen(id: string): Promise<Screen> {
  const fetch = SCREENS[`./${id}/ui/index.tsx`];
  if (fetch === undefined) throw new Error(`${id} is no feature`);
  return fetch();
}
