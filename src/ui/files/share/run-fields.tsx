/** The title of a shared run, and the step at which it opens. */
import { type ReactNode, useId, useState } from 'react';
import { RUN_TITLE_LENGTH } from '#scenario';
import { useSession, useText } from '../../session-context.tsx';
import styles from './share.module.css';

export function TitleField(): ReactNode {
  const session = useSession();
  const { runTitle } = useText().share;
  // The session trims its title, which would swallow each space as it is typed.
  const [typed, setTyped] = useState(session.store.getState().title);
  const type = (title: string): void => {
    setTyped(title);
    session.setTitle(title);
  };
  return (
    <label className={styles.title}>
      {runTitle(RUN_TITLE_LENGTH)}
      <input value={typed} maxLength={RUN_TITLE_LENGTH} onChange={({ target }) => type(target.value)} />
    </label>
  );
}

interface OpeningChoiceProps {
  readonly words: { readonly label: string; readonly here: string; readonly atStart: string };
  readonly opensAtStart: boolean;
  readonly onChoose: (opensAtStart: boolean) => void;
}

export function OpeningChoice({ words, opensAtStart, onChoose }: OpeningChoiceProps): ReactNode {
  const group = useId();
  return (
    <div className={styles.opens} role="radiogroup" aria-labelledby={group}>
      <span id={group}>{words.label}</span>
      {[false, true].map((isStart) => (
        <label key={`${isStart}`} className={styles.option}>
          <input type="radio" name={group} checked={isStart === opensAtStart} onChange={() => onChoose(isStart)} />
          {isStart ? words.atStart : words.here}
        </label>
      ))}
    </div>
  );
}
