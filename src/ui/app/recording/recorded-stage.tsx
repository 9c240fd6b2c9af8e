/** The stage of a run that was recorded elsewhere: it can be looked at, and whoever would change something is told so. */
import type { MouseEvent } from 'react';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { Board } from '../../stage/board/board.tsx';
import styles from './recorded-stage.module.css';

/** `refusal`: what to say then. */
export function RecordedStage({ refusal }: { readonly refusal: string }) {
  const { screen } = useText();
  const session = useSession();
  const isRefused = useSessionState(({ notice }) => notice?.code === 'recorded');
  const refuse = (event: MouseEvent) => {
    event.preventDefault();
    event.stopPropagation();
    void session.act({ type: 'heal-all' });
  };
  return (
    <div className={styles.stage} onContextMenuCapture={refuse}>
      <Board place="main" hasLogs={false} />
      {isRefused && (
        <div className={styles.refusal} role="alert">
          <p>{refusal}</p>
          <Button kind="icon" label={screen.dismiss} onClick={() => session.dismissNotice()}>
            <Icon name="close" size={16} />
          </Button>
        </div>
      )}
    </div>
  );
}
