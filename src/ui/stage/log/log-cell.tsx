/** One cell of the log grid: an entry or a gap. Its name says all that its look says. */

import { memo } from 'react';
import type { LogCell } from '#view/log';
import { cellState, entryText } from '#view/log';
import type { Tone } from '#view/step';
import { useText } from '../../session-context.tsx';
import { EmptyCell, EntryCellView } from './entry-cell.tsx';

interface CellProps {
  readonly id: string;
  readonly cell: LogCell;
  readonly left: number;
  /** The command or the members, as far as they fit. */
  readonly label: string;
  /** The whole label of a configuration entry. */
  readonly change: string | undefined;
  /** The cell has room for the word "term". */
  readonly spellsTerm: boolean;
  /** The cell has room for the label. */
  readonly hasCommand: boolean;
  /** The node has skipped the entry as a duplicate. */
  readonly isSkipped: boolean;
  /** Column of the grid, from 1. */
  readonly column: number;
  readonly selected: boolean;
  readonly lit: boolean;
  /** The cell shows only its term. */
  readonly isFolded: boolean;
  /** The outline of a cell that the step is about. */
  readonly outline: Tone | undefined;
  /** The term of the entry that the node has lost at this index. */
  readonly lostTerm: number | undefined;
  /** The leader's nextIndex is at this cell. Its triangle is hard to tap, so the cell's tooltip explains it too. */
  readonly isNext: boolean;
  /** A broken property is about it. */
  readonly broken: boolean;
  readonly onSelect: (index: number, term: number) => void;
}

export const LogCellView = memo(
  function LogCellView({
    id,
    cell,
    left,
    label,
    change,
    spellsTerm,
    hasCommand,
    isSkipped,
    column,
    selected,
    lit,
    isFolded,
    outline,
    lostTerm,
    isNext,
    broken,
    onSelect,
  }: CellProps) {
    const { marks, stage } = useText();
    const name = useCellName(cell, change, isSkipped, lostTerm);
    const title = isNext ? `${name} · ${stage.log.isNext}` : name;
    if (cell.type !== 'entry') {
      return (
        <EmptyCell
          role="gridcell"
          tabIndex={-1}
          aria-colindex={column}
          aria-label={name}
          title={title}
          data-broken={broken}
          data-folded={isFolded}
          data-subject={outline !== undefined}
          data-tone={outline}
          style={{ left }}
        />
      );
    }
    const isCommitted = cell.state === 'committed' || cell.state === 'applied';
    return (
      <EntryCellView
        id={id}
        form="slot"
        cell={{ term: cell.term, label: hasCommand ? label : '', ...cellState(cell.stable, isCommitted) }}
        termName={spellsTerm && hasCommand && label !== '' ? marks.term(cell.term) : undefined}
        isSkipped={isSkipped}
        isConflicting={outline === 'rival' || outline === 'second-rival'}
        role="gridcell"
        tabIndex={-1}
        aria-colindex={column}
        aria-label={name}
        aria-selected={selected}
        title={title}
        data-state={cell.state}
        data-index={cell.index}
        data-broken={broken}
        data-replaces={lostTerm}
        data-lit={lit}
        data-arrived={cell.arrived}
        data-folded={isFolded}
        data-subject={outline !== undefined}
        data-tone={outline}
        style={{ left }}
        onClick={() => onSelect(cell.index, cell.term)}
      />
    );
  },
  (a, b) =>
    a.left === b.left &&
    a.label === b.label &&
    a.change === b.change &&
    a.spellsTerm === b.spellsTerm &&
    a.hasCommand === b.hasCommand &&
    a.isSkipped === b.isSkipped &&
    a.selected === b.selected &&
    a.isFolded === b.isFolded &&
    a.outline === b.outline &&
    a.lostTerm === b.lostTerm &&
    a.isNext === b.isNext &&
    a.lit === b.lit &&
    a.broken === b.broken &&
    a.id === b.id &&
    a.onSelect === b.onSelect &&
    a.cell.type === b.cell.type &&
    (a.cell.type === 'entry' && b.cell.type === 'entry'
      ? a.cell.entry === b.cell.entry &&
        a.cell.state === b.cell.state &&
        a.cell.stable === b.cell.stable &&
        a.cell.arrived === b.cell.arrived
      : a.cell.index === b.cell.index),
);

function useCellName(cell: LogCell, change: string | undefined, isSkipped: boolean, lostTerm: number | undefined): string {
  const text = useText();
  const { log } = text.screen;
  const words = text.stage.log;
  if (cell.type === 'compacted') return words.compacted(cell.index);
  if (cell.type === 'missing') return lostTerm === undefined ? words.missing(cell.index) : words.lost(cell.index, lostTerm);
  const onDisk = cell.stable ? log.state[cell.state] : `${log.state[cell.state]}, ${log.state.unstable}`;
  const state = cell.state === 'unstable' ? log.state.unstable : onDisk;
  const notes = [...(change === undefined ? [] : [change]), ...(isSkipped ? [text.marks.duplicate] : [])];
  const name = log.cell(cell.index, cell.term, state, [entryText(text, cell.entry), ...notes].join(', '));
  return lostTerm === undefined ? name : `${name}, ${words.replaces(lostTerm)}`;
}
