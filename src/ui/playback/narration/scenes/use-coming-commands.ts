import { announcementOf, comingFirstScene } from '#view/narrator/commands';
import { useFrame, useSession, useText } from '../../../session-context.tsx';
import { narratedRun } from '../../../state/steps/step.ts';
import { useOffersReplay } from './replay-button.tsx';

/** Says what comes next in a link that has opened before its first command, unless the headline says so. */
export function useComingCommands(headline: string): string | undefined {
  const run = narratedRun(useSession());
  const text = useText();
  const { number } = useFrame();
  const scene = useOffersReplay() ? comingFirstScene(run, number) : undefined;
  const announcement = scene && announcementOf(run, scene, text);
  return announcement === headline ? undefined : announcement;
}
