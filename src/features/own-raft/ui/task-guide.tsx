/** Explains the stages, and the rules to implement. It takes the place of the run, so that it can be read beside the code. */
import type { ReactNode } from 'react';
import { TextButton } from '#ui/controls/button.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { OverStage } from '#ui/kit/screens.ts';
import { OWN_WORDS } from '../text/index.ts';
import { STAGES } from '../view/checklist.ts';
import styles from './panel.module.css';
import { RuleList } from './rule-list.tsx';

const GUIDE_ID = 'own-raft-task';

/** In a narrow window the task is below the editor, so these lines above the editor state the first goal and lead to the rest. */
export function TaskLink(): ReactNode {
  const { guide: words } = useWords(OWN_WORDS).own;
  const show = (): void => {
    const guide = document.getElementById(GUIDE_ID);
    guide?.focus({ preventScroll: true });
    guide?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <p className={styles.taskLink}>
      {words.summary} {words.goals[1]} <TextButton onClick={show}>{words.read}</TextButton>
    </p>
  );
}

export function TaskGuide(): ReactNode {
  const { guide: words, panel, stages } = useWords(OWN_WORDS).own;
  return (
    <OverStage hidesPlayback id={GUIDE_ID} className={styles.guide} aria-label={panel.task} tabIndex={0}>
      <h2>{words.title}</h2>
      <ol>
        {STAGES.map((stage) => (
          <li key={stage}>
            <strong>{stages[stage]}</strong> {words.goals[stage]}
          </li>
        ))}
      </ol>
      <p>{words.verdicts}</p>
      <ManualLink page="own-raft">{panel.manual}</ManualLink>
      <h2>{words.rules}</h2>
      <RuleList />
    </OverStage>
  );
}
