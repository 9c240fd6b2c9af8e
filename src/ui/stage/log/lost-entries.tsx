/** The entries that a node has lost, whole and struck out: above their slots, or in low rows within them. */

import type { ReactNode } from 'react';
import type { Index } from '#raft';
import type { History } from '#sim';
import { lettersOf, letterWidth } from '#view/drawing';
import { entryLabel, lostPlace, REPLACING_WIDTH } from '#view/log';
import { lostText, type MarkOf } from '#view/step';
import { useText } from '../../session-context.tsx';
import { EntryCellView } from './entry-cell.tsx';
import styles from './log-marks.module.css';
import { type GridPlace, isInSight, laneFont, spanOf } from './row-marks.tsx';

/** The negative letter spacing of the style sheet. */
const TIGHTENING = 0.8;

interface LostEntriesProps {
  readonly mark: MarkOf<'lost'>;
  /** The last index of the row's log. */
  readonly last: Index;
  readonly grid: GridPlace;
  readonly history: History;
}

export function LostEntries({ mark, last, grid, history }: LostEntriesProps): ReactNode {
  const text = useText();
  const { geometry } = grid;
  const smallest = Math.min(laneFont(geometry), geometry.fontSize);
  const largest = geometry.isOneLine ? smallest : geometry.lane;
  return mark.entries
    .filter(({ index }) => isInSight(grid, index))
    .map((entry) => {
      const { index, term } = entry;
      const { left, width: slot } = spanOf(grid, index, index);
      const sharesSlot = lostPlace(geometry) === 'left' && index <= last;
      const width = sharesSlot ? slot - Math.min(REPLACING_WIDTH, slot / 2) : slot;
      const label = entryLabel(text, entry, history, geometry.letters);
      const filling = Math.floor((width - 4) / (letterWidth('code', 1) * lettersOf(`t${term} ${label}`)));
      const fontSize = Math.max(smallest, Math.min(largest, filling));
      const fits = (words: string): boolean => label !== '' && lettersOf(words) * (letterWidth('code', fontSize) - TIGHTENING) + 2 <= width;
      return (
        <EntryCellView
          key={index}
          form="line"
          cell={{ term, label: fits(label) ? label : '', state: 'lost' }}
          // Where only one fits, the command stays, because the colour also shows the term.
          omitsTerm={fits(label) && !fits(`t${term}${label}`)}
          className={styles.lost}
          style={{ left, width, fontSize }}
          title={lostText(text, mark.node, [entry])}
          data-lost={index}
          aria-hidden="true"
        />
      );
    });
}
