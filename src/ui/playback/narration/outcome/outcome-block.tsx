/** An outcome in the place of a slide's text: its headline, one sentence, and the way to its summary. */

import type { ReactNode } from 'react';
import type { OutcomeText } from '#view/step';
import { SlideTitle } from '../../../controls/slide-frame.tsx';
import { Sentence } from '../sentence.tsx';
import styles from './outcome.module.css';
import { SummaryButton } from './summary-button.tsx';

export function OutcomeBlock({ outcome, buttons }: { readonly outcome: OutcomeText; readonly buttons: ReactNode }): ReactNode {
  return (
    <div className={styles.block}>
      <SlideTitle text={outcome.headline.text} isViolation={outcome.hasViolation}>
        <Sentence>{outcome.headline}</Sentence>
      </SlideTitle>
      <div className={styles.buttons}>
        {buttons}
        <SummaryButton />
      </div>
      <p>{outcome.gist && <Sentence>{outcome.gist.text}</Sentence>}</p>
    </div>
  );
}
