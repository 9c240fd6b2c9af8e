/** What is open, by its title; pressed, it gives the choice of all scenarios. */

import { Icon } from '../../controls/icon.tsx';
import { useRunTitle } from '../../files/use-run-title.ts';
import { useScenario } from '../../files/use-scenario.ts';
import { useText } from '../../session-context.tsx';
import { openDialog } from '../../state/page-dialogs.ts';
import styles from './top-bar.module.css';

export function ScenarioButton() {
  const {
    screen: { top, subject },
    scenes,
  } = useText();
  const { summary, title: original } = useScenario();
  const title = useRunTitle();
  const isChanged = title === `${original}${scenes.changedSuffix}`;
  const label = `${top.scenario}: ${title ?? ''}`;
  return (
    <button
      type="button"
      className={styles.scenario}
      aria-label={`${label}, ${top.open}`}
      aria-haspopup="dialog"
      title={summary === '' ? label : summary}
      onClick={() => openDialog('scenarios')}
    >
      <span>
        <small>{isChanged ? scenes.changed : subject}</small>
        <strong>
          {isChanged ? original : title}
          {isChanged && <span className={styles.changed}>{scenes.changedSuffix}</span>}
        </strong>
      </span>
      <em>{top.open}</em>
      <Icon name="down" size={16} />
    </button>
  );
}
