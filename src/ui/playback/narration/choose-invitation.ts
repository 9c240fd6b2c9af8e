/** Decides when playback invites the user to try something. */
import type { Session, SessionState } from '#session';
import { type Frame, leaderOf } from '#sim';
import { type Invitation, invitation, type NarratedRun, type OutcomeText } from '#view/step';
import type { Catalogue } from '#view/text';
import { headlineStep } from '../../state/playback-headline.ts';

/** True once playback has nothing more to announce. The headline of an event keeps its own sentence. */
export function hasRoomToInvite(run: NarratedRun, state: SessionState, outcome: OutcomeText | undefined): boolean {
  if (!state.playing || !state.byMeaning || !state.telling.calm) return false;
  return outcome !== undefined || headlineStep(run, state.telling, state.cursor) === undefined;
}

/** Returns undefined unless the cluster is healthy. Without an outcome, that means that it has a leader and no fault. */
export function invitationAt(session: Session, frame: Frame, outcome: OutcomeText | undefined, text: Catalogue): Invitation | undefined {
  const isFaultless = frame.links.length === 0 && frame.nodes.every(({ health, paused }) => health === 'up' && !paused);
  const isHealthy = outcome?.isHealthy ?? (isFaultless && leaderOf(frame) !== undefined);
  if (!isHealthy) return undefined;
  // A new command is in the scenario before the playhead reaches it.
  const done = session.scenario().acts.filter(({ after }) => after < frame.number);
  const commands = done.map(({ command }) => command);
  return invitation(text, frame, commands);
}
