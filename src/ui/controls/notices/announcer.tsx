/** A live region, which tells a screen reader what happens at a rate that can be followed. */
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useSessionState } from '../../session-context.tsx';
import { newLines, spokenLines } from './spoken-lines.ts';

/** The least milliseconds between two announcements during playback. */
const PACE = 1_000;
/** A step is spoken after a rest of this many milliseconds, because a held key or the timeline passes steps too quickly for words. */
const REST = 120;

interface AnnouncerProps {
  /** The text, or its lines. Playback and Pause do not repeat a line that the previous announcement had. */
  readonly text: string | readonly string[];
  /** A step by hand is spoken even if it has the same text as the one before. */
  readonly step: number;
}

interface Announcement {
  readonly lines: readonly string[];
  readonly step: number;
  readonly isOfPlayback: boolean;
  readonly spoken: string;
  readonly count: number;
}

export function Announcer({ text, step }: AnnouncerProps): ReactNode {
  const playing = useSessionState((state) => state.playing);
  const isOfPlayback = useSessionState((state) => state.playing || state.isFrozen);
  const [announcement, setAnnouncement] = useState<Announcement>({ lines: [], step, isOfPlayback, spoken: '', count: 0 });
  const lastMillis = useRef(0);
  const lines = [text].flat().filter((line) => line !== '');
  // biome-ignore lint/correctness/useExhaustiveDependencies: the lines are compared by their content.
  useEffect(() => {
    const wait = playing ? Math.max(0, lastMillis.current + PACE - performance.now()) : REST;
    const timer = setTimeout(() => {
      lastMillis.current = performance.now();
      setAnnouncement((before) => announcementAfter(before, { lines, step, isOfPlayback }));
    }, wait);
    return () => clearTimeout(timer);
  }, [lines.join('\n'), step, playing, isOfPlayback]);
  const { spoken, count } = announcement;
  // Only a text that changes is spoken, so every second announcement ends with a space.
  const padding = spoken !== '' && count % 2 === 0 ? '\u00a0' : '';
  return (
    <span className="hidden-text" role="status">
      {spoken + padding}
    </span>
  );
}

function announcementAfter(before: Announcement, shown: Omit<Announcement, 'spoken' | 'count'>): Announcement {
  const isSameStep = before.step === shown.step;
  const isUnchanged = isSameStep && before.lines.join('\n') === shown.lines.join('\n');
  const continuesPlayback = shown.isOfPlayback || (before.isOfPlayback && isSameStep);
  const news = continuesPlayback ? newLines(shown.lines, before.lines) : shown.lines;
  const hasNothingNew = isUnchanged || (news.length === 0 && shown.lines.length > 0);
  return hasNothingNew ? { ...before, ...shown } : { ...shown, spoken: spokenLines(news), count: before.count + 1 };
}
