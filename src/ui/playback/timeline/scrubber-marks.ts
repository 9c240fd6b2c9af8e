/** All that is marked on the line: what happened, a person's bookmarks, and where breakpoints have stopped play. */

import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useRoute } from '#page/route.ts';
import type { SessionState } from '#session';
import type { FrameNumber, Moment } from '#sim';
import { momentHeadline } from '#view/step';
import { markOf, type TimelineMark } from '#view/timeline';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useScenes } from '../../state/scenes/scene.ts';
import { narratedRun } from '../../state/steps/step.ts';

/** A long run has many more marks than fit on the line, so a name is computed only when it is needed. */
export type AnyMark = TimelineMark & { readonly name: () => string };

export function useAllMarks(): readonly AnyMark[] {
  const session = useSession();
  const text = useText();
  const { timeline } = text;
  const moments = useStore(session.store, () => session.moments());
  const bookmarks = useSessionState((state) => state.bookmarks);
  const { scenes, lastDescribedFrame, ownAfter } = useScenes();
  const preparedUntil = ownAfter ?? Math.min(lastDescribedFrame, scenes.at(-1)?.frame ?? -1);
  const stops = useStops();
  // In the lesson editor, the bookmarks are the draft's scenes.
  const areScenes = useRoute().screen === 'create';
  return useMemo(() => {
    const happened = moments.flatMap(separately).flatMap((moment) => {
      const mark = markOf(moment, session.frame(moment.frame), text);
      return mark === undefined
        ? []
        : [{ ...mark, isPrepared: mark.frame <= preparedUntil, name: () => momentHeadline(narratedRun(session), moment, text) }];
    });
    const words = timeline.marks;
    const own = bookmarks.map(({ frame, caption, name: given }) => ({
      type: 'bookmark' as const,
      frame,
      label: areScenes ? words.scene : words.bookmark,
      name: () => (areScenes ? given || words.scene : timeline.bookmark(caption?.headline ?? given)),
    }));
    const stopped = stops.map((frame) => ({
      type: 'breakpoint' as const,
      frame,
      label: words.breakpoint,
      name: () => timeline.breakpoint,
    }));
    return [...happened, ...own, ...stopped];
  }, [moments, preparedUntil, bookmarks, areScenes, stops, text, timeline, session]);
}

/** One moment of the network can hold unrelated commands, such as a drop and a change of mode. Each gets a mark at its own step. */
function separately(moment: Moment): readonly Moment[] {
  return moment.type === 'network' ? moment.parts.map((part) => ({ ...moment, frame: part.frame, parts: [part] })) : [moment];
}

function hitsOf({ breakpoints }: SessionState): number {
  return breakpoints.reduce((sum, each) => sum + each.hits, 0);
}

/** The frames at which a breakpoint has stopped play since the page was opened; those of another run are forgotten with it. */
function useStops(): readonly FrameNumber[] {
  const session = useSession();
  const [stops, setStops] = useState<readonly FrameNumber[]>([]);
  useEffect(() => {
    let awaited = false;
    return session.store.subscribe((state, before) => {
      if (state.head < before.head) setStops((all) => all.filter((frame) => frame <= state.head));
      if (hitsOf(state) > hitsOf(before)) awaited = true;
      // The frame shown is told after the hit, when play has come to rest.
      if (!awaited || state.playing) return;
      queueMicrotask(() => {
        const { cursor } = session.store.getState();
        setStops((all) => (all.includes(cursor) ? all : [...all, cursor].sort((a, b) => a - b)));
      });
      awaited = false;
    });
  }, [session]);
  return stops;
}
