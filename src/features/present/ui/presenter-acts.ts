/** The keys of a presenter and of a clicker, which are the same in the presentation and in the speaker window. */
import type { SpeakerAct } from '#session';
import { latinKey } from '#ui/kit/keyboard.ts';

export type PresenterAct = Exclude<SpeakerAct, 'hello'>;

const ACTS_BY_KEY: Readonly<Partial<Record<string, PresenterAct>>> = {
  ArrowRight: 'next',
  PageDown: 'next',
  ArrowLeft: 'previous',
  PageUp: 'previous',
  Backspace: 'previous',
  ArrowDown: 'event',
  ArrowUp: 'back',
  F5: 'first',
  Home: 'first',
  End: 'last',
  ' ': 'play',
  Escape: 'close',
  '.': 'blank',
  b: 'blank',
  r: 'reset',
  i: 'ink',
  q: 'qr',
  o: 'contrast',
};

const REPEATING_ACTS: readonly PresenterAct[] = ['event', 'back'];

/** Returns the key's action; `ignored` if the key is the presenter's, but must have no effect now. */
export function actOfKey(event: KeyboardEvent): PresenterAct | 'ignored' | undefined {
  const key = latinKey(event);
  const act = ACTS_BY_KEY[key.length === 1 ? key.toLowerCase() : key];
  // Shift+F5 is "start from the current slide" on a remote, so the presentation stays where it is.
  if (key === 'F5' && event.shiftKey) return 'ignored';
  return act !== undefined && event.repeat && !REPEATING_ACTS.includes(act) ? 'ignored' : act;
}
