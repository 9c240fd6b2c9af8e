/** The current view: the board of nodes and logs, or another view with the board as its inset. */

import { type CSSProperties, type ReactNode, useContext } from 'react';
import { isFigureView } from '#scenario';
import { insetHeight } from '#view/stage';
import { lazy } from '../controls/loading/lazy.ts';
import { PartBoundary } from '../controls/notices/failure.tsx';
import { useView } from '../current-view.ts';
import { SideContext } from '../state/comparison/comparison.ts';
import { useIsPhone } from '../state/layout.ts';
import { useSides } from '../state/sides.ts';
import { useStageScene } from '../state/stage-scene.ts';
import { Board } from './board/board.tsx';
import { Inset } from './board/inset.tsx';
import styles from './stage.module.css';
import { mainView } from './views/view-list.ts';

const LogsEditor = lazy(async () => (await import('./given/editor.tsx')).LogsEditor);

/** The height of an inset that a phone can spare, in pixels: about three rows and a wall. */
const LOW_INSET = 110;

export interface ViewsProps {
  /** An open panel, which stands under the logs. */
  readonly panel?: ReactNode;
  /** The space-time diagram, which stands under the ring. */
  readonly diagram?: ReactNode;
  readonly hasDivider?: boolean;
  /** The screen can open a panel. */
  readonly hasPanels?: boolean;
  /** A phone's sheet, or a slide's panel, has taken the room of the logs. */
  readonly hasSheet?: boolean;
}

export function Views({ isEditingLogs, ...props }: ViewsProps & { readonly isEditingLogs: boolean }): ReactNode {
  const { panel, diagram, hasDivider, hasPanels = false, hasSheet } = props;
  const view = mainView(useView().name);
  const { isLesson, hidden, slide, story } = useStageScene();
  const compared = useContext(SideContext);
  const isFixed = [slide, compared, useIsPhone() || undefined].some((each) => each !== undefined);
  const sides = useSides();
  const Body = isEditingLogs ? LogsEditor : view.Body;
  const hidesLogs = hidden.includes('logs') || (story?.picture.columns === 0 && view.name !== 'logs');
  const hasLogs = !hidesLogs && view.withLogs && !isEditingLogs && (!hasSheet || Body === undefined);
  if (Body === undefined) {
    // The logs take the place of a hidden ring, unless a panel has taken theirs.
    const hasNodes = !hidden.includes('ring') || !hasLogs || hasSheet === true || Boolean(panel);
    const keepsPanelRoom = hidesLogs && isLesson && hasPanels && !isFixed;
    return <Board place="main" {...{ hasNodes, hasLogs, hasSheet, hasDivider, keepsPanelRoom, panel, diagram }} />;
  }
  // The ring has nothing to show before the edited run starts. Inside and the figures draw the nodes themselves.
  const drawsNodes = isEditingLogs || view.name === 'inside' || isFigureView(view.name);
  return (
    <div
      className={drawsNodes ? styles.whole : styles.withInset}
      style={{ '--inset-height': `${insetHeight(sides, hasLogs)}px` } as CSSProperties}
      data-low-inset={insetHeight(sides, hasLogs) <= LOW_INSET}
      data-logs={hasLogs}
      data-panel={Boolean(panel)}
      data-long-panel={hasSheet}
      data-diagram={Boolean(diagram)}
    >
      <div className={styles.main} data-part="main-view">
        {/* An open panel outlives a failed view. Elsewhere the stage's host catches the error. */}
        {hasPanels ? (
          <PartBoundary resetKey={Body}>
            <Body />
          </PartBoundary>
        ) : (
          <Body />
        )}
      </div>
      <div className={styles.inset}>
        <Inset hasNodes={!drawsNodes} hasLogs={hasLogs} />
      </div>
      {diagram && (
        <div className={styles.diagram} data-part="below" data-paper="no">
          {diagram}
        </div>
      )}
      {panel}
    </div>
  );
}
