/** The header of every screen: where the user is, the way back, the other screens, and the page's own tools. */
import type { ReactNode } from 'react';
import { LAB, navigate, useRoute } from '#page/route.ts';
import { UncoverButton } from '../../compare/uncover-button.tsx';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { lazy } from '../../controls/loading/lazy.ts';
import type { FeatureScreen } from '../../feature.ts';
import { useSessionState, useText } from '../../session-context.tsx';
import { useIsNarrow } from '../../state/layout.ts';
import { openDialog } from '../../state/page-dialogs.ts';
import { present } from '../../state/presenting.ts';
import { LAB_SCREEN, LESSON_SCREEN, screenNamed, useIsStudentScreen } from '../screens/screen-list.ts';
import { SafetyMenu } from './safety-menu.tsx';
import { ScenarioButton } from './scenario-button.tsx';
import { SearchButton } from './search-button.tsx';
import { SettingsMenu } from './settings-menu.tsx';
import { ToolsMenu } from './tools-menu.tsx';
import styles from './top-bar.module.css';

const BackToChapter = lazy(async () => (await import('../../course/learn/back-to-chapter.tsx')).BackToChapter);

/** The name and the screens stand at the start, and the buttons at the end. Only what is between them changes its width. */
export function TopBar({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const isNarrow = useIsNarrow();
  const isStudent = useIsStudentScreen();
  // In the laboratory and in a lesson, the scenario's name is the title.
  const hasTitle = screen !== LAB_SCREEN && screen !== LESSON_SCREEN;
  const { parameters, covered } = useRoute();
  const { chapter, picture } = parameters;
  // A comparison has the way back beside its headline.
  const offersUncover = useSessionState(({ versus }) => versus === null) && covered !== undefined;
  const isFromChapter = screen === LAB_SCREEN && chapter !== undefined && picture !== undefined;
  const back = offersUncover ? <UncoverButton /> : isFromChapter && <BackToChapter chapter={chapter} picture={picture} />;
  return (
    <header className={styles.bar}>
      {!(isNarrow && hasTitle) && <Name isHeading={!hasTitle} />}
      {isNarrow && back}
      {!isNarrow && (
        <div className={styles.tools} data-paper="no">
          {back || <ScreenButton name="learn" />}
          <ScreenButton name="teach" isHidden={isStudent} />
          <ToolsMenu screen={screen} />
        </div>
      )}
      {hasTitle && <Title screen={screen} />}
      {(!hasTitle || (screen.acceptsNewRun && !isNarrow)) && <ScenarioButton />}
      {isNarrow && !hasTitle && !back && <ScreenButton name="learn" />}
      <span className={styles.space} />
      {screen.showsRun && <SafetyMenu />}
      <div className={styles.tools} data-paper="no">
        {!isStudent && !(isNarrow && screen.showsRun) && <SearchButton screen={screen} />}
        {screen.showsRun && !isStudent && <RunButtons />}
        {isNarrow ? <ToolsMenu screen={screen} /> : <SettingsMenu of={screen} />}
      </div>
    </header>
  );
}

/** A phone shows the subject in the scenario's button instead. */
function Name({ isHeading }: { readonly isHeading: boolean }): ReactNode {
  const { name, subject } = useText().screen;
  const Element = isHeading ? 'h1' : 'p';
  return (
    <Element className={useIsNarrow() ? 'hidden-text' : styles.name}>
      <Sail />
      <span>
        {name} <small>{subject}</small>
      </span>
    </Element>
  );
}

function RunButtons(): ReactNode {
  const { top } = useText().screen;
  const isNarrow = useIsNarrow();
  return (
    <>
      {!isNarrow && (
        <>
          <Button kind="plain" onClick={present}>
            {top.present}
          </Button>
          <Button kind="plain" title={top.exportTitle} aria-haspopup="dialog" onClick={() => openDialog('export')}>
            {top.export}
          </Button>
        </>
      )}
      <Button
        kind={isNarrow ? 'icon' : 'quiet'}
        label={top.share}
        title={top.shareTitle}
        aria-haspopup="dialog"
        onClick={() => openDialog('share')}
      >
        {isNarrow ? <Icon name="share" /> : top.share}
      </Button>
    </>
  );
}

/** The screen's title, and the way to its parent. */
function Title({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const { screen: words, language } = useText();
  const parent = screenNamed(screen.parent ?? LAB.screen);
  const parentTitle = parent.title[language];
  // A screen that a chapter has opened returns to its place there.
  const { chapter, after } = useRoute().parameters;
  const parameters = parent.name === 'learn' && chapter && after ? { chapter, after } : {};
  return (
    <>
      <Button
        kind="plain"
        className={styles.back}
        label={words.top.backTo(parentTitle)}
        data-paper="no"
        onClick={() => navigate({ screen: parent.name, parameters })}
      >
        <Icon name="left" />
        <span className={styles.word}>{parentTitle}</span>
      </Button>
      <h1 className={styles.title}>{screen.title[language]}</h1>
    </>
  );
}

/** A hidden button keeps its place. */
function ScreenButton({ name, isHidden = false }: { readonly name: string; readonly isHidden?: boolean }): ReactNode {
  const { language } = useText();
  return (
    <Button kind="plain" className={styles.screen} data-hidden={isHidden} data-paper="no" onClick={() => navigate({ screen: name })}>
      {screenNamed(name).title[language]}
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
