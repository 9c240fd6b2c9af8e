/** When drawing goes wrong: a sentence and a way on, instead of an empty page. The one place where the screen catches errors. */

import { Component, type ReactNode } from 'react';
import { browserHistory, reloadPage } from '#page/address.ts';
import { currentCatalogue } from '../../state/language/language.ts';
import { Button } from '../button.tsx';
import styles from './failure.module.css';

interface FailureState {
  readonly failed: boolean;
}

export class FailureBoundary extends Component<{ readonly children: ReactNode }, FailureState> {
  override readonly state: FailureState = { failed: false };

  static getDerivedStateFromError(): FailureState {
    return { failed: true };
  }

  override render(): ReactNode {
    if (!this.state.failed) return this.props.children;
    const words = currentCatalogue().screen.failed;
    const fresh = () => {
      browserHistory().push({ fragment: '#calm-election', state: null });
      reloadPage();
    };
    return (
      <main className={styles.failure}>
        <h1>{words.title}</h1>
        <p>{words.text}</p>
        <div className={styles.ways}>
          <Button kind="strong" onClick={reloadPage}>
            {words.reload}
          </Button>
          <Button onClick={fresh}>{words.fresh}</Button>
        </div>
      </main>
    );
  }
}
