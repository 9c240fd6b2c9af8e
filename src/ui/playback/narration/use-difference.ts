import { differenceAt, differenceText } from '#view/differences';
import { useSessionState, useSetup, useText } from '../../session-context.tsx';
import { useStep } from '../../state/steps/step.ts';

/** Returns the "In etcd, …; in the paper, …" sentence for the step shown. Undefined during playback, where it would flicker. */
export function useDifference(): string | undefined {
  const text = useText();
  const playing = useSessionState((state) => state.playing || state.isFrozen);
  const { frame, previous } = useStep(playing ? 0 : undefined).decision;
  const { membership } = useSetup();
  const difference = playing ? undefined : differenceAt(frame, previous, membership);
  return difference && differenceText(text, difference);
}
