/** The invitation to a newcomer, while a healthy cluster plays on, and at the last scene of the first election. */
import { leaderOf } from '#sim';
import { type Invitation, invitation, type OutcomeText } from '#view/step';
import { useFrame, useSession, useSessionState, useText } from '../../session-context.tsx';
import { isUntouchedOpening } from '../../state/first-visit.ts';
import { headlineStep } from '../../state/playback-headline.ts';
import { randomFaults } from '../../state/random-faults.ts';
import { useScene } from '../../state/scene.ts';
import { narratedRun } from '../../state/step.ts';
import { isHolding } from './use-narration.ts';

/** `outcome` is the one that the narration shows. Without one, a cluster counts as healthy only if it has a leader and no fault. */
export function useInvitation(outcome: OutcomeText | undefined): Invitation | undefined {
  const session = useSession();
  const text = useText();
  const frame = useFrame();
  const isCalm = useSessionState((state) => {
    if (!isHolding(state) || !state.telling.calm) return false;
    // The headline of an event keeps its own sentence.
    return outcome !== undefined || headlineStep(narratedRun(session), state.telling, state.cursor) === undefined;
  });
  const hasRandomFaults = randomFaults.useValue().isOn;
  const { scene, next } = useScene(frame.number);
  const isOpening = useSessionState((state) => isUntouchedOpening(state) && state.byMeaning);
  const isAtEnd = isOpening && scene?.frame === frame.number && next === undefined;
  if (!(isCalm || isAtEnd) || hasRandomFaults) return undefined;
  const isFaultless = frame.links.length === 0 && frame.nodes.every(({ health, paused }) => health === 'up' && !paused);
  const isHealthy = outcome?.isHealthy ?? (isFaultless && leaderOf(frame) !== undefined);
  if (!isHealthy) return undefined;
  // A new command is in the scenario before the playhead reaches it.
  const done = session.scenario().acts.filter(({ after }) => after < frame.number);
  const commands = done.map(({ command }) => command);
  const idea = invitation(text, frame, commands);
  // The introduction ends here, while heartbeats are all that moves.
  return isCalm && isOpening ? { ...idea, text: text.story.introduction.heartbeats } : idea;
}
