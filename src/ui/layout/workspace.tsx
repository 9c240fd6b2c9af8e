/** The frame of the page and of embeds: the stage with its caption and panels, between a header and a footer. */

import { type CSSProperties, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { currentRoute, LAB, navigate, useRoute } from '#page/route.ts';
import type { Session } from '#session';
import { currentView } from '../current-view.ts';
import { type FeatureId, features } from '../installed-features.ts';
import { MayWait } from '../loading/not-loaded.tsx';
import { useSession, useSetup } from '../session-context.tsx';
import { useLesson } from '../state/open-lesson.ts';
import { chooseTab, isSelectedIn, lastTab, openTab } from '../tabs.ts';
import { Columns, Middle, Sheet } from './columns.tsx';
import { isOpen, openInLearn, setLayout, sizeStyle, useLayout } from './layout.ts';
import { useMarks } from './page-marks.ts';
import styles from './workspace.module.css';

interface WorkspaceProps {
  readonly header: ReactNode;
  readonly footer: ReactNode;
  /** `bare`: the stage and its caption without panels. `hidden`: nothing but the children, which cover the screen. */
  readonly mode: 'panels' | 'bare' | 'hidden';
  /** Settings of an embed: its label, its height in pixels, and the controls that readers get. */
  readonly embed?: { readonly label: string; readonly height: number | undefined; readonly controls: readonly string[] };
  /** A panel beside the stage in the Simple layout. The usual panels then appear only when one is opened. */
  readonly aside?: ReactNode;
  readonly children?: ReactNode;
}

export function Workspace({ header, footer, mode, embed, aside, children }: WorkspaceProps) {
  const session = useSession();
  useDetailsOnSelect(session);
  useFeatureOfRun(mode === 'panels');
  const root = useMarks(session);
  const { open: lesson } = useLesson();
  useEffect(() => {
    if (lesson !== null) setLayout('learn');
  }, [lesson]);
  useSimpleLayoutBeside(aside !== undefined);
  const name = useLayout((state) => state.name);
  const shape = useLayout((state) => state.shape);
  useEffect(() => session.setPlay({ byMeaning: name === 'learn' }), [session, name]);
  const sizes: CSSProperties = useLayout(useShallow(sizeStyle));
  const isShown = mode !== 'hidden';
  const hasAside = isShown && aside !== undefined;
  const hasPanels = useLayout((state) => !hasAside || isOpen(state, 'right'));
  return (
    <main
      ref={root}
      className={mode === 'bare' ? styles.bare : styles.app}
      style={embed?.height === undefined ? sizes : { ...sizes, height: embed.height, minHeight: 0 }}
      aria-label={embed?.label}
      data-shape={shape}
      data-layout={name}
      data-lesson={lesson?.kind}
      data-mode={mode}
      data-aside={hasAside || undefined}
      data-panels={hasPanels}
      data-controls={embed?.controls.join(' ')}
    >
      <MayWait>{isShown && header}</MayWait>
      <MayWait>
        {mode === 'bare' ? (
          <Middle hasPanels={false} hasBar={embed?.controls.length !== 0} />
        ) : (
          isShown && <Columns hasPanels={hasPanels} />
        )}
      </MayWait>
      <MayWait>{isShown && footer}</MayWait>
      <MayWait>{mode === 'panels' && shape === 'narrow' && !hasAside && <Sheet />}</MayWait>
      <MayWait>{hasAside && aside}</MayWait>
      {children}
    </main>
  );
}

/** A screen beside the stage needs the Simple layout. Choosing another layout returns to the laboratory. */
function useSimpleLayoutBeside(hasAside: boolean): void {
  const isSimple = useLayout(({ name }) => name === 'learn');
  const wasShown = useRef(false);
  useLayoutEffect(() => {
    if (hasAside && !isSimple) {
      if (wasShown.current) navigate(LAB);
      else setLayout('learn');
    }
    wasShown.current = hasAside && isSimple;
  }, [hasAside, isSimple]);
}

/** Opens a feature when a run that belongs to it arrives in the laboratory, unless the user went there on purpose. */
function useFeatureOfRun(hasPanels: boolean): void {
  const session = useSession();
  const setup = useSetup();
  const route = useRoute();
  useEffect(() => {
    if (!hasPanels || route.screen !== LAB.screen || route.isChosen) return;
    // The route changes before the run does.
    void session.settled().then(() => {
      const feature = features().all.find(({ opensFor }) => opensFor !== undefined && setup[opensFor] !== undefined);
      if (feature === undefined || currentRoute() !== route || session.setup() !== setup) return;
      const [screen] = feature.screens ?? [];
      if (screen === undefined) openTab(feature.id as FeatureId);
      else navigate({ screen: screen.name }, { replace: true });
    });
  }, [session, setup, route, hasPanels]);
}

/** Shows the details of a selection. The Simple layout opens its panel for as long as something is selected. */
function useDetailsOnSelect(session: Session): void {
  useEffect(
    () =>
      session.store.subscribe(({ selection }, before) => {
        if (selection === before.selection) return;
        // Events are selected in the space-time diagram to see their causes, which needs its full width.
        if (selection?.type === 'event' && currentView(session).name === 'space-time') return;
        if (selection !== null && !isSelectedIn()) chooseTab('details');
        if (selection !== null || lastTab() === 'details') openInLearn(selection !== null);
      }),
    [session],
  );
}
