/** Speaks the narration that its caller draws. During playback, it leaves out a sentence that passes too quickly to be heard. */

import type { ReactNode } from 'react';
import { showsPlayback } from '#session';
import { Announcer } from '../../controls/notices/announcer.tsx';
import { useSessionState } from '../../session-context.tsx';
import { useViewDescription } from '../../state/steps/view-description.ts';
import type { ShownNarration } from './use-narration.ts';

interface StepAnnouncerProps {
  readonly narration: ShownNarration;
  /** The headline that is drawn, if it is not the narration's. */
  readonly headline?: string;
  /** The sentences that are drawn under or above the headline, the main one first. */
  readonly sentences: readonly (string | undefined)[];
  /** The main sentence is an introduction or an invitation, for which there is always time. */
  readonly isLasting?: boolean;
}

export function StepAnnouncer({ narration, headline = narration.headline.text, sentences, isLasting }: StepAnnouncerProps): ReactNode {
  const isOfPlayback = useSessionState(showsPlayback);
  const brief = useViewDescription()?.brief;
  const hasTime = isLasting || narration.waitsForReason || narration.outcome !== undefined;
  const further = isOfPlayback ? sentences.slice(0, hasTime ? 1 : 0) : [...sentences, brief];
  return <Announcer text={[headline, ...further].filter((line) => line !== undefined)} step={narration.step} />;
}
