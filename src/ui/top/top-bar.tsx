/** The header of every screen: where the user is, the way back, the other screens, and the page's own tools. */
import type { ReactNode } from 'react';
import { LAB, navigate, useRoute } from '#page/route.ts';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import type { FeatureScreen } from '../feature.ts';
import { useLayout } from '../layout/layout.ts';
import { LAB_SCREEN, LESSON_SCREEN, screenNamed } from '../screens/screen-list.ts';
import { useFirstPageText } from '../session-context.tsx';
import { openLesson, useLesson } from '../state/open-lesson.ts';
import { openDialog } from '../state/page-dialogs.ts';
import { present } from '../state/presenting.ts';
import { EntryPoints } from './entry-points.tsx';
import { SafetyMenu } from './safety-menu.tsx';
import { ScenarioButton } from './scenario-button.tsx';
import { Seed } from './seed.tsx';
import styles from './top-bar.module.css';
import { ViewMenu } from './view-menu.tsx';

export function TopBar({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const { screen: words, views, language } = useFirstPageText();
  const narrow = useLayout((state) => state.shape === 'narrow');
  const isSimple = useLayout((state) => state.name === 'learn');
  // In the laboratory and in a lesson, the scenario's name is the title.
  const hasTitle = screen !== LAB_SCREEN && screen !== LESSON_SCREEN;
  const Name = hasTitle ? 'p' : 'h1';
  const teach = screenNamed('teach').title[language];
  return (
    <header className={styles.bar}>
      {!(narrow && hasTitle) && (
        <Name className={styles.name}>
          <Sail />
          {words.name}
        </Name>
      )}
      {hasTitle && <Title screen={screen} />}
      {(!hasTitle || (screen.acceptsNewRun && !narrow)) && <ScenarioButton />}
      {!screen.showsRun && <span className={styles.space} />}
      {!(narrow && hasTitle) && <LearnButton />}
      {!narrow && (
        <Button className={styles.course} label={teach} data-paper="no" onClick={() => navigate({ screen: 'teach' })}>
          <Icon name="pencil" />
          <span className={styles.createWord}>{teach}</span>
        </Button>
      )}
      {screen.place === undefined && (
        <nav className={styles.entries} aria-label={views.entries.label} data-paper="no" data-simple={isSimple || !screen.showsRun}>
          <EntryPoints kind="plain" />
        </nav>
      )}
      {screen.showsRun && !narrow && !isSimple && <Seed />}
      {screen.showsRun && <span className={styles.space} />}
      {screen.showsRun && <SafetyMenu />}
      <div className={styles.tools} data-paper="no">
        {screen.showsRun && !narrow && (
          <Button kind="plain" onClick={present}>
            <Icon name="present" size={20} />
            {words.top.present}
          </Button>
        )}
        <ViewMenu hasRun={screen.showsRun} />
        {screen.showsRun && (
          <Button label={words.top.share} title={words.top.shareTitle} aria-haspopup="dialog" onClick={() => openDialog('share')}>
            <Icon name="share" />
            <span className={styles.word}>{words.top.share}</span>
          </Button>
        )}
        <Button kind="icon" className={styles.help} label={words.top.help} onClick={() => openDialog('help')}>
          <Icon name="help" size={20} />
        </Button>
      </div>
    </header>
  );
}

/** The screen's title, and the way to its parent. */
function Title({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const { screen: words, language } = useFirstPageText();
  const parent = screenNamed(screen.parent ?? LAB.screen);
  const parentTitle = parent.title[language];
  return (
    <>
      <Button
        kind="plain"
        className={styles.back}
        label={words.top.backTo(parentTitle)}
        data-paper="no"
        onClick={() => navigate({ screen: parent.name })}
      >
        <Icon path="M12.500 4.500 7 10l5.500 5.500" />
        <span className={styles.word}>{parentTitle}</span>
      </Button>
      <h1 className={styles.title}>{screen.title[language]}</h1>
    </>
  );
}

/** Opens Learn. In the laboratory, it returns to a lesson that was left. */
function LearnButton(): ReactNode {
  const { screen: words, language } = useFirstPageText();
  const { left } = useLesson();
  const resumed = useRoute().screen === LAB.screen ? left : null;
  const learn = screenNamed('learn').title[language];
  const label = resumed === null ? learn : words.top.backToLesson;
  return (
    <Button
      className={styles.course}
      label={label}
      onClick={() => (resumed === null ? navigate({ screen: 'learn' }) : openLesson(resumed))}
    >
      <Icon name="course" />
      <span className={styles.word}>{label}</span>
      <span className={styles.short}>{learn}</span>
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
