/** The slider of an embed. It spans the whole story, or in an embed without one, the steps so far. */
import { type KeyboardEvent, type ReactNode, useSyncExternalStore } from 'react';
import { placeShown, seekStory, stepStory, story } from '#ui/kit/app.ts';
import { useComparison } from '#ui/kit/stage.tsx';
import { useSession, useSessionState, useText } from '#ui/session-context.tsx';
import styles from './embed.module.css';
import { placeAt, positionOf } from './slider-scale.ts';

/** Follows the place that is shown, which the second run of a comparison can change by itself, and the story around it. */
export function usePlace(): number {
  const session = useSession();
  const second = useComparison()?.comparison.sessions[1];
  story.useValue();
  useSyncExternalStore((second ?? session).store.subscribe, () => second?.store.getState().cursor);
  useSessionState(({ cursor }) => cursor);
  return placeShown(session);
}

export function Slider(): ReactNode {
  const session = useSession();
  const { screen, compare } = useText();
  const place = usePlace();
  const { range } = story.useValue();
  const compared = useComparison();
  const latest = useSessionState(({ head }) => head + (compared?.alignment.runs[1].head() ?? 0));
  // The slider widens while the host page or Back has left the story.
  const first = Math.min(place, range?.start ?? 0);
  const last = Math.max(place, Math.min(latest, range?.end ?? latest));
  const scenes = range?.scenes.filter((scene) => scene <= last) ?? [];
  const marks = [...new Set([first, ...scenes, last])];
  const { cursor } = session.store.getState();
  const move = (event: KeyboardEvent): void => {
    const direction = { ArrowRight: 1 as const, ArrowUp: 1 as const, ArrowLeft: -1 as const, ArrowDown: -1 as const }[event.key];
    const target = { PageUp: marks.find((mark) => mark > place) ?? last, PageDown: marks.findLast((mark) => mark < place) ?? first }[
      event.key
    ];
    if (direction === undefined && target === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (target !== undefined) seekStory(session, target);
    else if (direction !== undefined && place !== (direction === 1 ? last : first)) stepStory(session, direction);
  };
  return (
    <span className={styles.slider}>
      <span className={styles.ticks}>
        {scenes.map((scene) => (
          <i key={scene} style={{ left: `${(100 * marks.indexOf(scene)) / Math.max(1, marks.length - 1)}%` }} />
        ))}
      </span>
      <input
        type="range"
        min={0}
        max={marks.length - 1}
        step="any"
        value={positionOf(marks, place)}
        aria-label={screen.transport.scrubber}
        aria-valuetext={compared ? compare.position(cursor, place - cursor) : screen.transport.position(cursor, last)}
        onChange={({ target }) => seekStory(session, placeAt(marks, target.valueAsNumber))}
        onKeyDown={move}
      />
    </span>
  );
}
