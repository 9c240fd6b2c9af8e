/** A dialog over the page: a title, a way out, and what is in it. Escape, the cross, or a click beside it closes it. */
import { type ReactNode, useId } from 'react';
import { useText } from '../session-context.tsx';
import { Button } from './button.tsx';
import styles from './dialog.module.css';
import { Icon } from './icon.tsx';
import { OverlayBoundary } from './notices/failure.tsx';
import { useModal } from './use-modal.ts';

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  /** Of its box: a width of its own. */
  readonly className?: string | undefined;
  /** In the head, after the title. */
  readonly tools?: ReactNode;
  readonly children: ReactNode;
}

export function Dialog(props: DialogProps): ReactNode {
  return (
    <OverlayBoundary onClose={props.onClose}>
      <Modal {...props} />
    </OverlayBoundary>
  );
}

function Modal({ title, onClose, className = '', tools, children }: DialogProps): ReactNode {
  const { screen } = useText();
  const modal = useModal(onClose);
  const id = useId();
  return (
    <dialog {...modal} className={`${styles.dialog} ${className}`} aria-labelledby={id} data-density="roomy">
      <div className={styles.body}>
        <header className={styles.head}>
          <h2 id={id}>{title}</h2>
          {tools}
          <Button kind="icon" label={screen.close} onClick={onClose}>
            <Icon name="close" />
          </Button>
        </header>
        {children}
      </div>
    </dialog>
  );
}
