/**
 * How much the picture says: codes for those who know them, plain words for those who learn (`vote?`, `x=7`), and for a room only the words
 * that count. The layout decides between the first two.
 */
import { create } from 'zustand';

const store = create<{ readonly plain: boolean; readonly few: boolean }>(() => ({ plain: true, few: false }));

export function usePlainWords(): boolean {
  return store(({ plain, few }) => plain || few);
}

export function useFewWords(): boolean {
  return store(({ few }) => few);
}

export function speakPlainly(plain: boolean): void {
  store.setState({ plain });
}

/** Gives how to go back to what the layout says. */
export function speakToRoom(): () => void {
  store.setState({ few: true });
  return () => store.setState({ few: false });
}
