/** Whether the picture shows only the words that count, as it does for an audience. */
import { create } from 'zustand';

export const useFewWords = create<boolean>(() => false);

/** Returns a function that brings the other words back. */
export function speakToRoom(): () => void {
  useFewWords.setState(true, true);
  return () => useFewWords.setState(false, true);
}
