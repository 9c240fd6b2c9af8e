import type { ReactNode } from 'react';
import { useText } from '../../../session-context.tsx';
import { openTab } from '../../../tabs.ts';
import { OutcomeLink } from './outcome-actions.tsx';

/** Opens the whole outcome in the panel. */
export function SummaryButton(): ReactNode {
  const { summary } = useText();
  return (
    <OutcomeLink title={summary.allLinesHint} onClick={() => openTab('outcome')}>
      {summary.allLines}
    </OutcomeLink>
  );
}
