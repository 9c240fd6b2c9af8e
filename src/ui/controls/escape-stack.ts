/** The one stack of things that Esc closes. Each press closes only the top one. A modal dialog is closed by the browser. */
import { useLayoutEffect, useRef } from 'react';
import { isDialogOpen } from './focused-control.ts';

/** From the top of the stack to its bottom. Within a layer, the entry that was mounted last is on top. */
const LAYERS = ['menu', 'overlay', 'text-field', 'tool', 'inside', 'selection', 'panel', 'screen', 'focus'] as const;

type EscapeLayer = (typeof LAYERS)[number];

interface Entry {
  readonly layer: EscapeLayer;
  readonly close: () => void;
  readonly isOpen: () => boolean;
}

let entries: readonly { readonly current: Entry }[] = [];

/** Lets Esc call `close` while the component is mounted and `isOpen` returns true. */
export function useEscape(layer: EscapeLayer, close: () => void, isOpen: () => boolean = () => true): void {
  const entry = useRef<Entry>({ layer, close, isOpen });
  entry.current = { layer, close, isOpen };
  useLayoutEffect(() => addEscapeEntry(entry), []);
}

/** Returns a function that removes the entry. */
export function addEscapeEntry(entry: { readonly current: Entry }): () => void {
  entries = [entry, ...entries];
  window.addEventListener('keydown', closeTop);
  return () => {
    entries = entries.filter((other) => other !== entry);
    if (entries.length === 0) window.removeEventListener('keydown', closeTop);
  };
}

function closeTop(event: KeyboardEvent): void {
  // A control may use Esc itself, as the code editor does for its completions. A key that is held down closes only one thing.
  if (event.key !== 'Escape' || event.defaultPrevented || event.repeat) return;
  const top = LAYERS.flatMap((layer) => entries.filter(({ current }) => current.layer === layer)).find(({ current }) => current.isOpen());
  if (top === undefined || (isDialogOpen() && top.current.layer !== 'menu')) return;
  event.preventDefault();
  top.current.close();
}
