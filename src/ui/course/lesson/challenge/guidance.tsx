/** The advice under a challenge's checklist. It first says how to act, and later what the attempt still lacks. */

import type { ReactNode } from 'react';
import { attemptOf } from '#scenario';
import { useHasWaitingMessage } from '../../../playback/narration/use-manual-hint.ts';
import { useSession, useSessionState, useText } from '../../../session-context.tsx';
import { useIsTouchScreen } from '../../../state/layout.ts';
import type { OpenRun } from '../course-run.ts';
import { howToBegin, howToContinue } from './how-to-act.ts';

interface GuidanceProps {
  readonly run: OpenRun;
  /** The hint, or the explanation of an unmet part of the goal. It may be empty. */
  readonly advice: string;
  readonly isHinted: boolean;
  /** The player has given a command, or has left the first step. */
  readonly hasBegun: boolean;
}

export function Guidance({ run, advice, isHinted, hasBegun }: GuidanceProps): ReactNode {
  const session = useSession();
  const text = useText();
  const isTouchScreen = useIsTouchScreen();
  const isManual = useSessionState(({ cursor }) => session.frame(cursor).manual !== undefined);
  const hasWaitingMessage = useHasWaitingMessage();
  const scenario = useSessionState(() => session.scenario());
  if (isHinted) return <p>{advice}</p>;
  const situation = { isTouchScreen, isManual, hasWaitingMessage };
  if (!hasBegun) return <p>{howToBegin(text, run.file, situation)}</p>;
  const given = attemptOf(run, scenario)?.map(({ command }) => command) ?? [];
  const sentences = howToContinue(text, run.file, situation, given, advice);
  return sentences !== '' && <p>{sentences}</p>;
}
