/** Offers to undo the user's last action on the cluster. */
import { type ReactNode, useEffect } from 'react';
import type { Scenario } from '#scenario';
import { isEnabled, runAction } from '../../actions/action.ts';
import { actionContext } from '../../actions/context.ts';
import { TIME_ACTIONS } from '../../actions/time-actions.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { runState, sessionState } from '../../state/run-state.ts';
import { useHasReplacedCommands } from './replaced-notice.tsx';

interface Opened {
  /** The commands with which the run was opened. */
  readonly acts?: Scenario['acts'] | undefined;
  /** The scenario before any change of a rule or an option. */
  readonly base?: Scenario | undefined;
}

/** By run id, because Undo and the laboratory bring earlier runs back together with their undo steps. */
const earlierRuns = sessionState<Readonly<Record<number, Opened>>>({});

/** Opening a run can be undone too, but is no action on the cluster. Changing a rule or an option is one, although it opens a new run. */
const opened = runState<Opened>({}, ({ base }, session) => {
  const earlier = earlierRuns.get(session)[session.store.getState().runId];
  if (earlier !== undefined) return earlier;
  const scenario = session.scenario();
  return { acts: scenario.acts, base: base !== undefined && hasOtherOptions(scenario, base) ? base : scenario };
});

function hasOtherOptions(scenario: Scenario, original: Scenario): boolean {
  const isSameScenario = scenario.name === original.name && scenario.seed === original.seed;
  return isSameScenario && scenario.cluster !== original.cluster && JSON.stringify(scenario.cluster) !== JSON.stringify(original.cluster);
}

interface UndoButtonProps {
  readonly className?: string | undefined;
  /** With nothing to undo, the button is disabled instead of absent. */
  readonly keepsPlace?: boolean;
}

export function UndoButton({ className = '', keepsPlace = false }: UndoButtonProps): ReactNode {
  const session = useSession();
  const { transport } = useText().screen;
  const { acts: original, base } = opened.useValue();
  // The first run may have opened before this button appeared.
  useEffect(() => opened.set(session, (state) => ({ base: state.base ?? session.scenario() })), [session]);
  const runId = useSessionState((state) => state.runId);
  useEffect(() => earlierRuns.set(session, { [runId]: { acts: original, base } }), [session, runId, original, base]);
  const hasActed = useSessionState(({ canUndoToChangedSlide }) => {
    if (canUndoToChangedSlide) return true;
    const scenario = session.scenario();
    if (base !== undefined && hasOtherOptions(scenario, base)) return true;
    return scenario.acts.length !== original?.length || JSON.stringify(scenario.acts.at(-1)) !== JSON.stringify(original.at(-1));
  });
  const isOffered = useSessionState(({ canUndo }) => canUndo && hasActed && isEnabled(TIME_ACTIONS.undo, actionContext(session)));
  // The notice has its own Undo.
  const hasNotice = useHasReplacedCommands();
  if (!keepsPlace && (!isOffered || hasNotice)) return null;
  const undo = (): void => runAction(TIME_ACTIONS.undo, actionContext(session));
  return (
    <Button kind="plain" className={className} disabled={!isOffered && !hasNotice} data-needs-page="" onClick={undo}>
      <Icon name="undo" size={16} />
      {transport.undo}
    </Button>
  );
}
