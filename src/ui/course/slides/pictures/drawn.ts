/** Keeps the pictures that have been drawn. */

import { type RefObject, useCallback } from 'react';
import { create } from 'zustand';
import { useColours } from '../../../controls/theme.ts';
import { useText } from '../../../session-context.tsx';
import { useIsDue } from './visibility.ts';

export interface Drawn {
  /** The address of the image; undefined if it could not be drawn. */
  readonly image: string | undefined;
  /** The link to the picture's run. */
  readonly fragment: string | undefined;
}

type Figure = RefObject<HTMLElement | null>;

/** By `useKeyOf`. */
const store = create<Readonly<Record<string, Drawn>>>(() => ({}));

/** A picture takes its words and colours from the page. One for paper is drawn while the page is light, and then stays so. */
function useKeyOf(isForPaper: boolean): (name: string) => string {
  const { language } = useText();
  const colours = useColours();
  return (name) => `${name} ${language} ${isForPaper ? 'paper' : colours}`;
}

export function useAreDrawnForPaper(names: readonly string[]): boolean {
  const keyOf = useKeyOf(true);
  return store((drawn) => names.every((name) => keyOf(name) in drawn));
}

export function useDrawn(name: string): Drawn | undefined {
  const key = useKeyOf(false)(name);
  return store((drawn) => drawn[key]);
}

/** Returns the first of the pictures that has not been drawn for the screen yet. */
export function useFirstUndrawn(names: readonly string[]): string | undefined {
  const keyOf = useKeyOf(false);
  return store((drawn) => names.find((name) => !(keyOf(name) in drawn)));
}

interface Drawing {
  readonly key: string;
  readonly drawn: Drawn | undefined;
  readonly hasEasel: boolean;
  readonly onDrawn: (drawn: Drawn) => void;
}

export function useDrawing(name: string, figure: Figure, isForPaper: boolean): Drawing {
  const key = useKeyOf(isForPaper)(name);
  const drawn = store((state) => state[key]);
  const isDue = useIsDue(figure) || isForPaper;
  const hasEasel = isDue && drawn === undefined;
  const onDrawn = useCallback((result: Drawn) => store.setState({ [key]: result }), [key]);
  return { key, drawn, hasEasel, onDrawn };
}
