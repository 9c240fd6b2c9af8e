/** The prepared changes of the paper's algorithm, with a switch each. At most one is on. */
import { type ReactNode, startTransition, useOptimistic, useState } from 'react';
import { changesFor, RULE_CHANGES, withChange } from '#scenario';
import type { ChangeId } from '#sim';
import { Button } from '../../controls/button.tsx';
import { useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { useMoreDetail } from '../../state/layout.ts';
import { openLesson } from '../../state/open-lesson.ts';
import styles from './rulebook.module.css';
import { changeCluster } from './switching.ts';
import { WhyLink } from './why-link.tsx';

export function ChangeSwitches(): ReactNode {
  const session = useSession();
  const text = useText();
  const setup = useSetup();
  const isDetailed = useMoreDetail();
  const acts = useSessionState(() => session.scenario().acts);
  const { changed: words } = text.rulebook;
  const [startsOpen] = useState(setup.change !== undefined);
  // A switch stays where it was put while the run is repeated.
  const [chosen, choose] = useOptimistic(setup.change);
  const switchTo = (change: ChangeId | undefined): void =>
    startTransition(async () => {
      choose(change);
      await changeCluster(session, text, (cluster) => withChange(cluster, change));
    });
  return (
    <details className={styles.changes} open={startsOpen}>
      <summary>{words.switches}</summary>
      <p className={styles.hint}>{words.switchesMean}</p>
      <ul className={styles.forms} aria-label={words.switches}>
        {changesFor(setup, acts).map(({ id, title, harm, isBlocked }) => (
          <li key={id} className={styles.form}>
            <label className={styles.switch}>
              <input
                type="checkbox"
                checked={chosen === id}
                disabled={isBlocked}
                onChange={({ target }) => switchTo(target.checked ? id : undefined)}
              />
              <span>
                {title[text.language]} {isDetailed && <code className={styles.code}>{id}</code>}
              </span>
            </label>
            {isBlocked && <p className={styles.who}>{text.newCluster.changeLacksSnapshots}</p>}
            {chosen === id && (
              <p className={styles.who}>
                {RULE_CHANGES.find((each) => each.id === id)?.[text.language][1]}{' '}
                {harm !== undefined && <Button onClick={() => openLesson({ kind: 'harm', id: harm })}>{words.showHarm}</Button>}
                <WhyLink name={id} />
              </p>
            )}
          </li>
        ))}
      </ul>
    </details>
  );
}
