/** The bar at the top: which scenario, which seed, is it safe, and the page's own tools. */

import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useLayout } from '../layout/layout.ts';
import { useFirstPageText } from '../session-context.tsx';
import { openCreate } from '../state/creating.ts';
import { openLesson, useLesson } from '../state/open-lesson.ts';
import { openDialog } from '../state/page-dialogs.ts';
import { present } from '../state/presenting.ts';
import { EntryPoints } from './entry-points.tsx';
import { SafetyMenu } from './safety-menu.tsx';
import { ScenarioButton } from './scenario-button.tsx';
import { Seed } from './seed.tsx';
import styles from './top-bar.module.css';
import { ViewMenu } from './view-menu.tsx';

export function TopBar({ onHelp }: { readonly onHelp: () => void }) {
  const { screen, views } = useFirstPageText();
  const narrow = useLayout((state) => state.shape === 'narrow');
  const learn = useLayout((state) => state.name === 'learn');
  return (
    <header className={styles.bar}>
      <h1 className={styles.name}>
        <Sail />
        {screen.name}
      </h1>
      <ScenarioButton />
      <CourseButton />
      {!narrow && (
        <Button className={styles.course} label={screen.top.create} data-paper="no" onClick={openCreate}>
          <Icon name="pencil" />
          <span className={styles.createWord}>{screen.top.create}</span>
        </Button>
      )}
      <nav className={styles.entries} aria-label={views.entries.label} data-paper="no" data-simple={learn}>
        <EntryPoints kind="plain" />
      </nav>
      {!narrow && !learn && <Seed />}
      <span className={styles.space} />
      <SafetyMenu />
      <div className={styles.tools} data-paper="no">
        {!narrow && (
          <Button kind="plain" onClick={present}>
            <Icon name="present" size={20} />
            {screen.top.present}
          </Button>
        )}
        <ViewMenu />
        <Button label={screen.top.share} title={screen.top.shareTitle} aria-haspopup="dialog" onClick={() => openDialog('share')}>
          <Icon name="share" />
          <span className={styles.word}>{screen.top.share}</span>
        </Button>
        <Button kind="icon" className={styles.help} label={screen.top.help} onClick={onHelp}>
          <Icon name="help" size={20} />
        </Button>
      </div>
    </header>
  );
}

/** The way to the lessons, or back to the one that was left. */
function CourseButton() {
  const { screen } = useFirstPageText();
  const { open, left } = useLesson();
  const words = left === null || open !== null ? screen.top.course : screen.top.backToLesson;
  return (
    <Button
      className={styles.course}
      label={words}
      onClick={() => (open === null && left !== null ? openLesson(left) : openDialog('course'))}
    >
      <Icon name="course" />
      <span className={styles.word}>{words}</span>
      <span className={styles.short}>{screen.top.course}</span>
    </Button>
  );
}

function Sail() {
  return (
    <svg width="26" height="26" viewBox="0 0 26 26" aria-hidden="true">
      <path className={styles.sail} d="M13 2.5c4.6 3.4 7 8 7.2 13.3H13zM11.4 6.2v9.6H5.6c.8-3.9 2.8-7.1 5.8-9.6Z" />
      <path className={styles.hull} d="M3 18.4h20c-1.4 3.3-4 5-7.6 5h-4.8c-3.6 0-6.2-1.7-7.6-5Z" />
    </svg>
  );
}
