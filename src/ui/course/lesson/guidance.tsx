/** The sentence under a challenge's checklist. It first says how to act, and later what the attempt still lacks. */

import type { ReactNode } from 'react';
import { allowsCommand, type ScenarioFile } from '#scenario';
import { useManualHint } from '../../playback/narration/use-manual-hint.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useIsTouchScreen, useIsUprightPhone } from '../../state/layout.ts';

interface GuidanceProps {
  readonly file: ScenarioFile;
  /** The hint, or the explanation of an unmet part of the goal. It may be empty. */
  readonly advice: string;
  readonly isHinted: boolean;
  /** The player has given a command, or has left the first step. */
  readonly hasBegun: boolean;
}

export function Guidance({ file, advice, isHinted, hasBegun }: GuidanceProps): ReactNode {
  const manualHint = useManualHint();
  const howToAct = useHowToAct(file);
  const isPhone = useIsUprightPhone();
  if (advice === '') return !hasBegun && <p>{manualHint ?? howToAct}</p>;
  // On a phone, the narration has no room beside the advice to say how to deliver a message.
  return (
    <p>
      {advice} {isPhone && !isHinted && manualHint}
    </p>
  );
}

/** Says where the commands are that the challenge allows. */
function useHowToAct({ course, view }: ScenarioFile): string {
  const session = useSession();
  const { course: words, network, views } = useText();
  const isManual = useSessionState(({ cursor }) => session.frame(cursor).manual !== undefined);
  const onNode = useIsTouchScreen() ? words.howToAct.tap : words.howToAct.click;
  if (view?.name === 'etcd') return words.howToAct.terminal;
  if (isManual && allowsCommand(course, { type: 'timeout', node: 1 }))
    return `${onNode(network.menu.short.timeout)} ${words.howToAct.manual}`;
  if (allowsCommand(course, { type: 'crash', node: 1 })) return `${onNode(views.shortActs.crash)} ${words.howToAct.more}`;
  return course.may?.includes('conf-change') ? words.howToAct.members : words.howToAct.buttons;
}
