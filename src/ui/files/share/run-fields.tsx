/** The title of a shared run, and the step at which its link opens. */
import { type ReactNode, useId, useState } from 'react';
import { RUN_TITLE_LENGTH } from '#scenario';
import type { FrameNumber } from '#sim';
import { useSession, useText } from '../../session-context.tsx';
import { replayStart, useOwnSceneCount } from '../../state/own-scenes.ts';
import styles from './share.module.css';

interface RunFieldsProps {
  /** Undefined stands for the step that is shown. */
  readonly openingStep: FrameNumber | undefined;
  readonly onChoose: (step: FrameNumber | undefined) => void;
}

export function RunFields({ openingStep, onChoose }: RunFieldsProps): ReactNode {
  const session = useSession();
  const { runTitle, opens } = useText().share;
  // The session trims its title, which would swallow each space as it is typed.
  const [typed, setTyped] = useState(session.store.getState().title);
  const group = useId();
  const type = (title: string): void => {
    setTyped(title);
    session.setTitle(title);
  };
  const choice = (label: string, step: FrameNumber | undefined): ReactNode => (
    <label className={styles.option}>
      <input type="radio" name={group} checked={step === openingStep} onChange={() => onChoose(step)} />
      {label}
    </label>
  );
  return (
    <>
      <label className={styles.title}>
        {runTitle(RUN_TITLE_LENGTH)}
        <input value={typed} maxLength={RUN_TITLE_LENGTH} onChange={({ target }) => type(target.value)} />
      </label>
      {useOwnSceneCount() > 0 && (
        <div className={styles.opens} role="radiogroup" aria-labelledby={group}>
          <span id={group}>{opens.label}</span>
          {choice(opens.here, undefined)}
          {choice(opens.atStart, replayStart(session))}
        </div>
      )}
    </>
  );
}
