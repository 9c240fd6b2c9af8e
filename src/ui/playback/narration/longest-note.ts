/** The room that the notes of a run need. */
import { useMemo, useRef } from 'react';
import { openingScenario } from '#scenario';
import { loadedPreset } from '#session';
import { lettersOf } from '#view/drawing';
import { useSession, useSessionState } from '../../session-context.tsx';
import { useScenes } from '../../state/scenes/scene.ts';

/** Returns undefined for a run without notes. Every preset has notes, so it gets an empty one until its scenes are known. */
export function useLongestNote(): string | undefined {
  const session = useSession();
  const name = useSessionState((state) => state.name);
  const { scenes } = useScenes();
  const earlier = useRef({ runId: session.store.getState().runId, note: '' });
  const longest = useMemo(() => {
    // A command removes the later scenes of a preset. Their room stays, so that the picture does not move.
    const { runId } = session.store.getState();
    const kept = earlier.current.runId === runId ? earlier.current.note : '';
    const note = scenes.map((scene) => scene.note ?? '').reduce((a, b) => (lettersOf(b) > lettersOf(a) ? b : a), kept);
    earlier.current = { runId, note };
    return note;
  }, [session, scenes]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a preset that arrives late counts only together with its scenes.
  const isPreset = useMemo(() => name === openingScenario().name || loadedPreset(name) !== undefined, [name, scenes]);
  return longest !== '' || isPreset ? longest : undefined;
}
