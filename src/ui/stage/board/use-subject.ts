/** Facts about the whole run that decide the form of the stage. No step changes them. */
import { useContext, useMemo } from 'react';
import type { Session } from '#session';
import { type NetworkSubject, networkSubject } from '#view/network';
import { MOST_IN_BANDS } from '#view/stage';
import { useSession, useSessionState, useSetup } from '../../session-context.tsx';
import { SideContext } from '../../state/comparison/comparison.ts';
import { scenesOf, useRunFact } from '../../state/scenes/scene.ts';
import { pointAtLogs, stageScene } from '../../state/stage-scene.ts';
import { asksForLogsView } from './proportion.ts';

/** Both sides of a comparison get one answer, so that they have one form. Whoever asks for the view `logs` has the last word. */
export function useNetworkSubject(mostNodes: number): NetworkSubject | undefined {
  const session = useSession();
  const sessions = useContext(SideContext)?.open.comparison.sessions;
  const [first, second = first] = sessions ?? [session];
  const isAboutLogs = useRunFact(first, asksForLogsView);
  const needsLogs = useRunFact(first, hasSceneAboutLogs);
  const [firstActs, secondActs] = [useRunFact(first, actsOf), useRunFact(second, actsOf)];
  const [firstSetup, secondSetup] = [useRunFact(first, setupOf), useRunFact(second, setupOf)];
  // biome-ignore lint/correctness/useExhaustiveDependencies: a scenario changes with its setup and its commands.
  return useMemo(() => {
    if (isAboutLogs || mostNodes > MOST_IN_BANDS) return undefined;
    const subjects = [...new Set([first, second])].flatMap(
      (each) => networkSubject(each.setup(), each.frame(0).nodes.length, each.scenario().acts) ?? [],
    );
    if (subjects.length === 0) return undefined;
    return needsLogs || subjects.includes('both') ? 'both' : 'network';
  }, [first, second, firstActs, secondActs, firstSetup, secondSetup, mostNodes, isAboutLogs, needsLogs]);
}

const actsOf = (session: Session) => session.store.getState().acts;
const setupOf = (session: Session) => session.setup();

/** No-ops can make the logs differ without any write, and a scene may be about that. */
function hasSceneAboutLogs(session: Session): boolean {
  return stageScene.get(session).needsLogs || pointAtLogs(scenesOf(session).scenes);
}

/** Counts the machines that the scenario adds later too, so that stepping does not change the answer. */
export function useMostNodes(): number {
  const session = useSession();
  const setup = useSetup();
  const acts = useSessionState((state) => state.acts);
  const reached = useSessionState(({ head }) => session.frame(head).nodes.length);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the scenario changes with its setup and its commands.
  const planned = useMemo(
    () => session.frame(0).nodes.length + session.scenario().acts.filter(({ command }) => command.type === 'add-machine').length,
    [session, setup, acts],
  );
  return Math.max(planned, reached);
}
