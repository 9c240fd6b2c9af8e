/** The header of every screen: where the user is, the way back, the other screens, and the page's own tools. */
import type { ReactNode } from 'react';
import { LAB, navigate } from '#page/route.ts';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import type { FeatureScreen } from '../feature.ts';
import { LAB_SCREEN, LESSON_SCREEN, screenNamed, useIsStudentScreen } from '../screens/screen-list.ts';
import { useFirstPageText } from '../session-context.tsx';
import { useIsNarrow } from '../state/layout.ts';
import { openDialog } from '../state/page-dialogs.ts';
import { present } from '../state/presenting.ts';
import { SafetyMenu } from './safety-menu.tsx';
import { ScenarioButton } from './scenario-button.tsx';
import { SettingsMenu } from './settings-menu.tsx';
import { ToolsMenu } from './tools-menu.tsx';
import styles from './top-bar.module.css';

export function TopBar({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const { screen: words, language } = useFirstPageText();
  const isNarrow = useIsNarrow();
  const isStudent = useIsStudentScreen();
  // In the laboratory and in a lesson, the scenario's name is the title.
  const hasTitle = screen !== LAB_SCREEN && screen !== LESSON_SCREEN;
  const Name = hasTitle ? 'p' : 'h1';
  return (
    <header className={styles.bar}>
      {!(isNarrow && hasTitle) && (
        <Name className={isNarrow ? 'hidden-text' : styles.name}>
          <Sail />
          {words.name}
        </Name>
      )}
      {hasTitle && <Title screen={screen} />}
      {(!hasTitle || (screen.acceptsNewRun && !isNarrow)) && <ScenarioButton />}
      {(hasTitle || isNarrow) && <span className={styles.space} />}
      <div className={styles.tools} data-paper="no">
        {!(isNarrow && hasTitle) && <LearnButton />}
        {!isNarrow && !isStudent && (
          <Button kind="plain" onClick={() => navigate({ screen: 'teach' })}>
            {screenNamed('teach').title[language]}
          </Button>
        )}
        {!isNarrow && <ToolsMenu screen={screen} />}
      </div>
      {!hasTitle && !isNarrow && <span className={styles.space} />}
      {screen.showsRun && <SafetyMenu />}
      <div className={styles.tools} data-paper="no">
        {screen.showsRun && !isNarrow && !isStudent && (
          <Button kind="plain" onClick={present}>
            {words.top.present}
          </Button>
        )}
        {screen.showsRun && !isStudent && (
          <Button
            kind={isNarrow ? 'icon' : 'quiet'}
            label={words.top.share}
            title={words.top.shareTitle}
            aria-haspopup="dialog"
            onClick={() => openDialog('share')}
          >
            {isNarrow ? <Icon name="share" /> : words.top.share}
          </Button>
        )}
        {isNarrow ? <ToolsMenu screen={screen} /> : <SettingsMenu of={screen} />}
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
        <Icon name="left" />
        <span className={styles.word}>{parentTitle}</span>
      </Button>
      <h1 className={styles.title}>{screen.title[language]}</h1>
    </>
  );
}

function LearnButton(): ReactNode {
  const { language } = useFirstPageText();
  return (
    <Button kind="plain" className={styles.course} onClick={() => navigate({ screen: 'learn' })}>
      {screenNamed('learn').title[language]}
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
