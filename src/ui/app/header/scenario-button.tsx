/** What is open, by its title; pressed, it gives the choice of all scenarios. */

import { Icon } from '../../controls/icon.tsx';
import { useRunTitle } from '../../files/use-run-title.ts';
import { useScenario } from '../../files/use-scenario.ts';
import { useText } from '../../session-context.tsx';
import { openDialog } from '../../state/page-dialogs.ts';
import styles from './top-bar.module.css';

export function ScenarioButton() {
  const { top, subject } = useText().screen;
  const { summary } = useScenario();
  const title = useRunTitle();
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
