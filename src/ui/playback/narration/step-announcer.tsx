/** Speaks the text that is shown: all of it after a step by hand, and only the headline during playback. */

import type { ReactNode } from 'react';
import { isMoving } from '#session';
import { linesOf } from '#view/step';
import { Announcer } from '../../controls/notices/announcer.tsx';
import { spokenLines } from '../../controls/notices/spoken-lines.ts';
import { useSessionState } from '../../session-context.tsx';
import { useViewDescription } from '../../state/view-description.ts';
import type { ShownNarration } from './use-narration.ts';

export function StepAnnouncer({ narration }: { readonly narration: ShownNarration }): ReactNode {
  const playing = useSessionState(isMoving);
  const brief = useViewDescription()?.brief;
  const lines = brief ? [...linesOf(narration), brief] : linesOf(narration);
  return <Announcer text={playing ? narration.headline.text : spokenLines(lines)} step={narration.step} />;
}
