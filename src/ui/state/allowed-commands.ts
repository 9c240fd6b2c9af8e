/** Decides which commands the user may give. Every control that gives a command asks here. */

import type { Session } from '#session';
import { type ClusterSetup, type Command, hasManualMode, hasScope, hasSteadyClient, isFigure2Command, isRaftexampleCommand } from '#sim';
import { useSessionState, useSetup } from '../session-context.tsx';
import { type ChallengeRule, stageScene, useChallengeRule } from './stage-scene.ts';

/** Returns false for a command that the open challenge forbids, or that the cluster's algorithm lacks. */
export function isAllowed(command: Command, setup: ClusterSetup, rule: ChallengeRule | null): boolean {
  const { algorithm, snapshots } = setup;
  if (hasScope(command, 'manual') && !hasManualMode(setup)) return false;
  if (command.type === 'write-every' && !hasSteadyClient(setup)) return false;
  if (setup.raftexample && !isRaftexampleCommand(command)) return false;
  return (algorithm === undefined || isFigure2Command(command.type, snapshots)) && (rule?.(command) ?? true);
}

/** Returns a test of whether a command can be given now: it exists, it is allowed, and the run is not read-only. */
export function useCanGive(): (command: Command | undefined) => boolean {
  const setup = useSetup();
  const rule = useChallengeRule();
  const isWritable = useSessionState(({ access }) => access === 'write');
  return (command) => isWritable && command !== undefined && isAllowed(command, setup, rule);
}

/** Returns a test of whether the open challenge forbids a command. The control of such a command is absent. */
export function useIsForbidden(): (command: Command | undefined) => boolean {
  const rule = useChallengeRule();
  return (command) => rule !== null && command !== undefined && !rule(command);
}

/** Gives commands as one step, or shows a notice if one is not allowed. Resolves to whether they were given. */
export async function giveCommand(session: Session, command: Command, ...others: readonly Command[]): Promise<boolean> {
  const areAllowed = [command, ...others].every((each) => isAllowed(each, session.setup(), stageScene.get(session).challengeRule));
  if (areAllowed) return session.tryAct(command, ...others);
  reportForbidden(session);
  return false;
}

/** Gives a command and plays on to show its effect, unless the user is stepping by hand. Resolves to whether it was given. */
export async function giveAndPlay(session: Session, command: Command): Promise<boolean> {
  const isGiven = await giveCommand(session, command);
  if (isGiven && !session.store.getState().isStepping) session.play();
  return isGiven;
}

export function reportForbidden(session: Session): void {
  session.store.setState({ notice: { code: 'forbidden', detail: '' } });
}
