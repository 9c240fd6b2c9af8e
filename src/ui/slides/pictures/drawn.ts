/** Keeps the pictures that have been drawn, and lets the others take turns, because a page can hold only one stage. */
import { type RefObject, useCallback, useEffect } from 'react';
import { create } from 'zustand';
import { useColours } from '../../controls/theme.ts';
import { useText } from '../../session-context.tsx';

export interface Drawn {
  /** The address of the image; undefined if it could not be drawn. */
  readonly image: string | undefined;
  /** The link to the picture's run. */
  readonly fragment: string | undefined;
}

type Figure = RefObject<HTMLElement | null>;

interface State {
  /** By `useKeyOf`. */
  readonly drawn: Readonly<Record<string, Drawn>>;
  /** The first has the easel. */
  readonly waiting: readonly Figure[];
  /** The figure that is being played. The easel waits for it. */
  readonly live: Figure | undefined;
}

const store = create<State>(() => ({ drawn: {}, waiting: [], live: undefined }));

export function useHasStage(figure: Figure): boolean {
  return store(({ live }) => live === figure);
}

export function takeStage(figure: Figure): void {
  store.setState({ live: figure });
}

export function releaseStage(figure: Figure): void {
  if (store.getState().live === figure) store.setState({ live: undefined });
}

/** A picture takes its words and colours from the page. One for paper is drawn while the page is light, and then stays so. */
function useKeyOf(isForPaper: boolean): (name: string) => string {
  const { language } = useText();
  const colours = useColours();
  return (name) => `${name} ${language} ${isForPaper ? 'paper' : colours}`;
}

export function useAreDrawnForPaper(names: readonly string[]): boolean {
  const keyOf = useKeyOf(true);
  return store(({ drawn }) => names.every((name) => keyOf(name) in drawn));
}

interface Drawing {
  readonly key: string;
  readonly drawn: Drawn | undefined;
  readonly hasEasel: boolean;
  readonly onDrawn: (drawn: Drawn) => void;
}

export function useDrawing(name: string, figure: Figure, isForPaper: boolean): Drawing {
  const key = useKeyOf(isForPaper)(name);
  const drawn = store((state) => state.drawn[key]);
  const hasEasel = useTurn(figure, drawn === undefined);
  const onDrawn = useCallback((result: Drawn) => store.setState((state) => ({ drawn: { ...state.drawn, [key]: result } })), [key]);
  return { key, drawn, hasEasel, onDrawn };
}

/** Returns true once it is the figure's turn. The turn ends when `isWaiting` becomes false. */
export function useTurn(figure: Figure, isWaiting: boolean): boolean {
  useEffect(() => {
    if (!isWaiting) return undefined;
    store.setState(({ waiting }) => ({ waiting: [...waiting, figure] }));
    return () => store.setState(({ waiting }) => ({ waiting: without(waiting, figure) }));
  }, [isWaiting, figure]);
  return store(({ waiting, live }) => isWaiting && live === undefined && waiting[0] === figure);
}

/** When the easel becomes free, it goes to the picture that is nearest to the middle of the window. */
function without(waiting: readonly Figure[], figure: Figure): readonly Figure[] {
  const others = waiting.filter((each) => each !== figure);
  const distance = ({ current }: Figure): number => Math.abs((current?.getBoundingClientRect().top ?? 0) - innerHeight / 2);
  return waiting[0] === figure ? others.sort((a, b) => distance(a) - distance(b)) : others;
}
