/** Error boundaries. An error in rendering replaces only the part of the page in which it happened, because the session lives outside React. */

import { Component, type ReactNode, useContext, useEffect } from 'react';
import { createPortal } from 'react-dom';
import { browserHistory, reloadPage } from '#page/address.ts';
import { SessionContext } from '../../state/context/use-session.ts';
import { currentCatalogue } from '../../state/language/language.ts';
import { Button } from '../button.tsx';
import { useEscape } from '../escape-stack.ts';
import styles from './failure.module.css';
import { releaseName } from './release-name.ts';

/** The most characters of an error's message that are shown. The console has all of it. */
const MAX_MESSAGE_LENGTH = 240;

interface Failure {
  readonly message: string;
  readonly retry: () => void;
}

interface BoundaryProps {
  /** A failed boundary tries again when this value changes. Unlike `key`, it never remounts children that work. */
  readonly resetKey?: unknown;
  readonly children: ReactNode;
}

interface BoundaryState {
  /** Undefined unless the children have failed. */
  readonly message: string | undefined;
}

class Boundary extends Component<BoundaryProps & { readonly fallback: (failure: Failure) => ReactNode }, BoundaryState> {
  override readonly state: BoundaryState = { message: undefined };

  static getDerivedStateFromError(error: unknown): BoundaryState {
    const message = String(error);
    return { message: message.length > MAX_MESSAGE_LENGTH ? `${message.slice(0, MAX_MESSAGE_LENGTH)}…` : message };
  }

  /** Reports the error as uncaught, so that a boundary hides nothing from a test. */
  override componentDidCatch(error: unknown): void {
    reportError(error);
  }

  override componentDidUpdate(previousProps: BoundaryProps, previousState: BoundaryState): void {
    if (previousState.message !== undefined && previousProps.resetKey !== this.props.resetKey) this.#retry();
  }

  readonly #retry = (): void => this.setState({ message: undefined });

  override render(): ReactNode {
    const { message } = this.state;
    return message === undefined ? this.props.children : this.props.fallback({ message, retry: this.#retry });
  }
}

/** Surrounds a panel, a view or a figure, and shows its error in its place. It adds no element while its children work. */
export function PartBoundary(props: BoundaryProps): ReactNode {
  return <Boundary {...props} fallback={(failure) => <FailedPart {...failure} />} />;
}

/** Surrounds something that opens over the page, and shows its error in a box that can be closed. */
export function OverlayBoundary({ onClose, ...props }: BoundaryProps & { readonly onClose: () => void }): ReactNode {
  return <Boundary {...props} fallback={(failure) => <FailedOverlay {...failure} onClose={onClose} />} />;
}

/** Catches what no other boundary has caught. */
export function PageBoundary(props: BoundaryProps): ReactNode {
  return <Boundary {...props} fallback={(failure) => <FailedPage {...failure} />} />;
}

function FailedPart({ message, retry }: Failure): ReactNode {
  const { failed, notLoaded } = currentCatalogue().screen;
  useRetryAtAnotherStep(retry);
  return (
    <div className={styles.part} role="alert">
      <strong>{failed.part}</strong>
      <ErrorDetails message={message} />
      <Button onClick={retry}>{notLoaded.again}</Button>
    </div>
  );
}

/** An error often belongs to one step, so stepping or Undo brings the part back. Playback would retry many times a second. */
function useRetryAtAnotherStep(retry: () => void): void {
  const session = useContext(SessionContext);
  useEffect(() => {
    const failedFrame = session?.frame(session.store.getState().cursor);
    return session?.store.subscribe(({ cursor, playing }) => {
      if (!playing && session.frame(cursor) !== failedFrame) retry();
    });
  }, [session, retry]);
}

/** This is not a `Dialog`, because that may be what has failed. */
function FailedOverlay({ message, retry, onClose }: Failure & { readonly onClose: () => void }): ReactNode {
  const { failed, notLoaded, close } = currentCatalogue().screen;
  useEscape('menu', onClose);
  return createPortal(
    <div className={styles.overlay} role="alert">
      <strong>{failed.part}</strong>
      <ErrorDetails message={message} />
      <div className={styles.actions}>
        <Button kind="strong" autoFocus onClick={retry}>
          {notLoaded.again}
        </Button>
        <Button onClick={onClose}>{close}</Button>
      </div>
    </div>,
    document.body,
  );
}

function FailedPage({ message, retry }: Failure): ReactNode {
  const { failed, notLoaded } = currentCatalogue().screen;
  const openDefaultScenario = (): void => {
    browserHistory().push({ fragment: '#calm-election', state: null });
    reloadPage();
  };
  return (
    <main className={styles.page}>
      <h1>{failed.title}</h1>
      <p>{failed.text}</p>
      <ErrorDetails message={message} />
      <div className={styles.actions}>
        <Button kind="strong" onClick={retry}>
          {notLoaded.again}
        </Button>
        <Button onClick={reloadPage}>{failed.reload}</Button>
        <Button onClick={openDefaultScenario}>{failed.fresh}</Button>
      </div>
    </main>
  );
}

/** The details for a bug report. */
function ErrorDetails({ message }: { readonly message: string }): ReactNode {
  return (
    <p className={styles.details} lang="en" translate="no">
      {message}
      <br />
      {releaseName()}
    </p>
  );
}
