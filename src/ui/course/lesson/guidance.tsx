/** The advice under a challenge's checklist. It first says how to act, and later what the attempt still lacks. */

import type { ReactNode } from 'react';
import { attemptOf } from '#scenario';
import { useHasWaitingMessage } from '../../playback/narration/use-manual-hint.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useIsTouchScreen } from '../../state/layout.ts';
import type { OpenRun } from './course-run.ts';
import { howToBegin, howToChooseMessage } from './how-to-act.ts';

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
  if (!hasBegun) return <p>{howToBegin(text, run.file, { isTouchScreen, isManual, hasWaitingMessage })}</p>;
  // A player who has chosen one message knows how to choose the next.
  const hasChosenMessage = attemptOf(run, scenario)?.some(({ command }) => command.type === 'deliver' || command.type === 'drop');
  if (!hasWaitingMessage || hasChosenMessage) return advice !== '' && <p>{advice}</p>;
  const howToChoose = howToChooseMessage(text, run.file, isTouchScreen);
  // The player needs the unmet goal in order to choose the right message.
  return <p>{advice === '' ? howToChoose : text.course.howToAct.both(advice, howToChoose)}</p>;
}
