/** The headline that the slide shows during playback, so that the speaker window can show the same one. */
import { useLayoutEffect } from 'react';
import { createStore, type StoreApi } from 'zustand';
import { isNarrating } from '#session';
import { useNarration } from '#ui/kit/stage.tsx';
import { useSessionState } from '#ui/session-context.tsx';

interface PlaybackWords {
  readonly headline: string;
  readonly reason: string;
}

/** Undefined while the slide describes a step or a scene. */
export const playbackWords: StoreApi<PlaybackWords | undefined> = createStore<PlaybackWords | undefined>(() => undefined);

/** Returns the narration of a slide, and keeps `playbackWords` up to date. */
export function useSlideNarration(): ReturnType<typeof useNarration> {
  const narration = useNarration();
  const isOfPlayback = useSessionState(isNarrating);
  const { outcome } = narration;
  const headline = narration.headline.text;
  const reason = (outcome?.lines.length ? outcome.gist?.text : narration.reason)?.text ?? '';
  useLayoutEffect(() => {
    if (!isOfPlayback) return undefined;
    playbackWords.setState({ headline, reason }, true);
    return () => playbackWords.setState(undefined, true);
  }, [isOfPlayback, headline, reason]);
  return narration;
}
