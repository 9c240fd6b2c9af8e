/** The stage, for a feature that shows a run outside the laboratory. */

import type { ReactNode } from 'react';
import { EmbeddedPage, type EmbeddedPageProps } from '../embedded/embedded-page.tsx';
import { SlideStage } from '../layout/slide-stage.tsx';
import type { SlideLayout } from '../state/stage-scene.ts';

export { ComparedWords } from '../layout/comparison-parts.tsx';
export { ViewSwitch } from '../main-view/view-switch.tsx';
export { useComparison } from '../state/comparison.ts';
export { OutcomeBlock } from '../story/outcome/outcome-block.tsx';
export { RemedyButton } from '../story/outcome/remedy-button.tsx';
export { useNarration } from '../story/use-narration.ts';

/** `slide`: the picture alone, enlarged for a projector. `embed`: the picture with its narration or lesson, and the keyboard shortcuts. */
type StageProps = ({ readonly variant: 'slide' } & SlideLayout) | ({ readonly variant: 'embed' } & EmbeddedPageProps);

export function Stage(props: StageProps): ReactNode {
  return props.variant === 'slide' ? <SlideStage {...props} /> : <EmbeddedPage {...props} />;
}

export { StepAnnouncer } from '../story/step-announcer.tsx';
