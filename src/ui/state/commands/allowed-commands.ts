/** Decides which commands the user may give. Every control that gives a command asks here. */

import type { Session } from '#session';
import {
  type ClusterSetup,
  type Command,
  hasManualMode,
  hasScope,
  hasSteadyClient,
  isEtcdCommand,
  isFigure2Command,
  isRaftexampleCommand,
} from '#sim';
import { useSessionState, useSetup } from '../../session-context.tsx';
import { type ChallengeRule, stageScene, useChallengeRule } from '../stage-scene.ts';
import { isOnLessonScript, playAfterCommand } from './play-after-command.ts';

/** Returns false for a command that the open challenge forbids, or that the cluster's algorithm lacks. */
export function isAllowed(command: Command, setup: ClusterSetup, rule: ChallengeRule | null): boolean {
  const { algorithm, snapshots } = setup;
  if (hasScope(command, 'manual') && !hasManualMode(setup)) return false;
  if (command.type === 'write-every' && !hasSteadyClient(setup)) return false;
  if (setup.etcd && !isEtcdCommand(command)) return false;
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

/**
 * Gives commands as one undo step, and then plays on unless the user has paused the run. It shows a notice if a command is not allowed.
 * Resolves to whether the commands were given.
 */
export async function giveCommand(session: Session, ...commands: readonly [Command, ...Command[]]): Promise<boolean> {
  if (!commands.every((command) => isAllowed(command, session.setup(), stageScene.get(session).challengeRule))) {
    reportForbidden(session);
    return false;
  }
  const changesLesson = isOnLessonScript(session);
  const isGiven = await session.tryAct(...commands);
  if (isGiven && !changesLesson) playAfterCommand(session, commands);
  return isGiven;
}

export function reportForbidden(session: Session): void {
  session.store.setState({ notice: { code: 'forbidden', detail: '' } });
}
