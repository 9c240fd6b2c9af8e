/** What is open, by its title; pressed, it gives the choice of all scenarios. */
import { Icon } from '../../controls/icon.tsx';
import { useScenario } from '../../files/use-scenario.ts';
import { useSessionState, useText } from '../../session-context.tsx';
import { isBeforeDecision, useComparison, useIsStoryLoading } from '../../state/comparison.ts';
import { openDialog } from '../../state/page-dialogs.ts';
import styles from './top-bar.module.css';

export function ScenarioButton() {
  const { top, subject } = useText().screen;
  const { title: ownTitle, summary } = useScenario();
  const comparison = useComparison();
  const isStoryLoading = useIsStoryLoading();
  const hidesTitle = useSessionState(() => comparison !== undefined && isBeforeDecision(comparison)) || isStoryLoading;
  const title = hidesTitle ? top.hiddenRule : ownTitle;
  const label = `${top.scenario}: ${title ?? ''}`;
  return (
    <button
      type="button"
      className={styles.scenario}
      aria-label={label}
      aria-haspopup="dialog"
      title={summary === '' ? label : summary}
      onClick={() => openDialog('scenarios')}
    >
      <span>
        <small>{subject}</small>
        <strong>{title}</strong>
      </span>
      <em>{top.open}</em>
      <Icon name="down" size={16} />
    </button>
  );
}
