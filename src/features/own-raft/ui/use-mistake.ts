/** The frame of a verdict's mistake. A link opens before it, so the session may not have made that frame yet. */

import { useMemo } from 'react';
import { runScenario } from '#scenario';
import type { Frame } from '#sim';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { recordedFrames, recordedProgram } from '../core/recording.ts';
import { type Difference, firstDifference } from '../view/difference.ts';
import type { Verdict } from '../view/verdict-text.ts';

export function useMistake(verdict: Verdict | undefined): Frame | undefined {
  const session = useSession();
  const scenario = useSessionState(() => session.scenario());
  return useMemo(() => {
    if (verdict === undefined) return undefined;
    const recording = scenario.cluster.code?.recording;
    if (recording === undefined || verdict.frame <= session.store.getState().head) return session.frame(verdict.frame);
    return runScenario(scenario, Math.min(verdict.frame, recording.frames), { program: recordedProgram(recording), forgets: true }).last;
  }, [session, scenario, verdict]);
}

/** The call in which the recorded run of a changed rule first differs from the paper's. */
export function useDifference(): Difference | undefined {
  const session = useSession();
  const scenario = useSessionState(() => session.scenario());
  return useMemo(() => (scenario.cluster.algorithm === 'paper' ? firstDifference(recordedFrames(scenario)) : undefined), [scenario]);
}
