/** The head of the log grid: the indexes, and the titles of the columns after them. */

import { memo, type ReactNode } from 'react';
import type { Index } from '#raft';
import { isFolded } from '#view/log';
import { TextButton } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useText } from '../../session-context.tsx';
import { inColumn } from './in-column.ts';
import styles from './log-grid.module.css';
import { type ProgressOwner, RowEndTitles } from './row-end.tsx';
import type { GridPlace } from './row-marks.tsx';

interface IndexRowProps extends ProgressOwner {
  readonly grid: GridPlace;
  /** The index that the view names, or whose copies are counted. */
  readonly pointed: Index | undefined;
  readonly hasMembers: boolean;
  /** Present while the user has scrolled away. */
  readonly onFollow: (() => void) | undefined;
  /** Given if the stage has arranged the rows. */
  readonly top: number | undefined;
}

/** The narrowest first column with room for the word "index". */
const NAMED_FROM = 54;

export const IndexRow = memo(function IndexRow({ grid, pointed, hasMembers, onFollow, top, ...owner }: IndexRowProps): ReactNode {
  const { screen, stage } = useText();
  const { geometry, columns, slots } = grid;
  const { labelEvery, showsCommands } = geometry;
  const isNamed = geometry.column >= NAMED_FROM && !isFolded(geometry, 0);
  const hasLabel = (column: number, index: Index): boolean =>
    (showsCommands && !isFolded(geometry, column)) || index % labelEvery === 0 || (index < 10 && labelEvery <= 2);
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid.
    <div className={styles.indexes} style={{ top }} role="row" tabIndex={-1} aria-rowindex={1}>
      {/* biome-ignore lint/a11y/useSemanticElements: part of the grid. */}
      <span className={styles.corner} role="columnheader" tabIndex={-1}>
        {onFollow === undefined ? (
          <span>{screen.log.title}</span>
        ) : (
          <TextButton
            className={styles.follow}
            data-low=""
            aria-label={screen.log.followEnd}
            title={screen.log.followEnd}
            onClick={onFollow}
          >
            <Icon path="M2 10h12M9 5l5 5-5 5M17 4v12" size={18} />
          </TextButton>
        )}
      </span>
      {[...columns, ...slots].map((column) => (
        // biome-ignore lint/a11y/useSemanticElements: part of the grid.
        <span
          key={column.column}
          className={styles.index}
          role="columnheader"
          tabIndex={-1}
          aria-colindex={column.column + 2}
          aria-label={'index' in column ? `${column.index}` : undefined}
          title={'hole' in column ? stage.log.hole(column.hole.from, column.hole.to) : undefined}
          data-pointed={'index' in column && column.index === pointed}
          {...inColumn(geometry, column.column)}
        >
          {column.column === 0 && isNamed && <small>{screen.log.index}</small>}
          {'hole' in column ? (
            '…'
          ) : hasLabel(column.column, column.index) ? (
            column.index
          ) : (
            <span className="hidden-text">{column.index}</span>
          )}
        </span>
      ))}
      <RowEndTitles geometry={geometry} hasMembers={hasMembers} {...owner} />
    </div>
  );
});
