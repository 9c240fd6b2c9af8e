/** Explains the stages, and the rules to implement. It takes the place of the run, so that it can be read beside the code. */
import type { ReactNode } from 'react';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { OverStage } from '#ui/kit/screens.ts';
import { OWN_WORDS } from '../text/index.ts';
import { STAGES } from '../view/checklist.ts';
import styles from './panel.module.css';
import { RuleList } from './rule-list.tsx';

export function TaskGuide(): ReactNode {
  const { guide: words, panel, stages } = useWords(OWN_WORDS).own;
  return (
    <OverStage className={styles.guide} aria-label={panel.task} tabIndex={0}>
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
