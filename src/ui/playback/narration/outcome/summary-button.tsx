import type { ComponentProps, ReactNode } from 'react';
import { useText } from '../../../session-context.tsx';
import { usePresenting } from '../../../state/presenting.ts';
import { openTab } from '../../../tabs.ts';
import { useHasSceneList } from '../scenes/scene-label.tsx';
import styles from './outcome.module.css';

/** Opens the list of scenes in the panel, or the whole outcome where there is no list. */
export function SummaryButton(): ReactNode {
  const { summary, scenes } = useText();
  const [label, hint] = useHasSceneList() ? [scenes.all, scenes.allHint] : [summary.allLines, summary.allLinesHint];
  return (
    <OutcomeLink title={hint} onClick={() => openTab('outcome')}>
      {label}
    </OutcomeLink>
  );
}

/** An embed hides it. */
export function OutcomeLink(props: ComponentProps<'button'>): ReactNode {
  return <button type="button" className={styles.link} data-low="" data-needs-page={usePresenting() ? undefined : ''} {...props} />;
}
