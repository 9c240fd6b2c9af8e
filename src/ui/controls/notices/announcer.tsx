/** Tells who listens what happens, at a rate that can be borne. */
import { useEffect, useRef, useState } from 'react';
import { useSessionState } from '../../session-context.tsx';

/** Milliseconds between two sentences while playing, at least. */
const PACE = 1_000;
/** While stepping each is spoken, but keys that repeat and the scrubber pass by too fast for words: who rests this long is told. */
const REST = 120;

export function Announcer({ text, step }: { readonly text: string; readonly step: number }) {
  const playing = useSessionState((state) => state.playing);
  const [spoken, setSpoken] = useState({ text: '', step, count: 0 });
  const last = useRef(0);
  useEffect(() => {
    const wait = playing ? Math.max(0, last.current + PACE - performance.now()) : REST;
    const timer = setTimeout(() => {
      last.current = performance.now();
      setSpoken((before) => (before.text === text && before.step === step ? before : { text, step, count: before.count + 1 }));
    }, wait);
    return () => clearTimeout(timer);
  }, [text, step, playing]);
  // Only a text that changes is spoken, so every second announcement ends with a space.
  const padding = spoken.text !== '' && spoken.count % 2 === 0 ? '\u00a0' : '';
  return (
    <span className="hidden-text" role="status">
      {spoken.text + padding}
    </span>
  );
}
