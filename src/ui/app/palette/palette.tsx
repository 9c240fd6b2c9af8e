/** The header's search. Its text field is part of the first page, so that nothing typed is lost while the index loads. */

import { type KeyboardEvent, type ReactNode, useRef, useState } from 'react';
import frame from '../../controls/dialog.module.css';
import { focusScreen } from '../../controls/keep-focus.ts';
import { lazy } from '../../controls/loading/lazy.ts';
import { useModal } from '../../controls/use-modal.ts';
import { useText } from '../../session-context.tsx';
import styles from './palette.module.css';
import type { Row } from './palette-search.ts';

const PaletteResults = lazy(async () => (await import('./palette-results.tsx')).loadPaletteResults());

export interface PaletteQuery {
  readonly text: string;
  /** The net number of presses of the down arrow since the text changed. */
  readonly moves: number;
  /** Enter was pressed, and the list has not handled it yet. */
  readonly isSubmitted: boolean;
}

export function Palette({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { palette } = useText();
  // Only someone who reached the Search button by keyboard expects Esc to return there.
  const [wasClicked] = useState(() => document.activeElement?.matches('header :not(:focus-visible)') === true);
  const close = (leavesHeader: boolean): void => {
    modal.ref.current?.close();
    // The close event comes later, and an action may open another dialog before that.
    onClose();
    // On the button that opened the search, Space would open it again.
    if (leavesHeader && document.activeElement?.closest('header')) focusScreen();
  };
  const modal = useModal(() => close(wasClicked));
  const [query, setQuery] = useState<PaletteQuery>({ text: '', moves: 0, isSubmitted: false });
  const field = useRef<HTMLInputElement>(null);
  const [activeId, setActiveId] = useState<string>();
  // There is no list to refer to until its code has loaded.
  const hasOptions = activeId !== undefined;
  const press = (event: KeyboardEvent) => {
    if (event.key === 'Enter') setQuery({ ...query, isSubmitted: true });
    else if (event.key === 'ArrowDown') setQuery({ ...query, moves: query.moves + 1 });
    else if (event.key === 'ArrowUp') setQuery({ ...query, moves: query.moves - 1 });
    else return;
    event.preventDefault();
  };
  const choose = (row: Row | undefined): void => {
    if (row?.isExample) {
      setQuery({ text: row.name, moves: 0, isSubmitted: false });
      field.current?.focus();
      return;
    }
    setQuery({ ...query, isSubmitted: false });
    if (row?.run === undefined) return;
    close(true);
    row.run();
  };
  return (
    <dialog {...modal} className={`${frame.dialog} ${styles.dialog}`} aria-label={palette.title} data-part="search">
      <input
        ref={field}
        className={styles.find}
        type="text"
        role="combobox"
        aria-label={palette.find}
        aria-expanded={hasOptions}
        aria-controls={hasOptions ? 'commands' : undefined}
        aria-activedescendant={activeId}
        placeholder={palette.example}
        autoComplete="off"
        value={query.text}
        onChange={(event) => setQuery({ text: event.target.value, moves: 0, isSubmitted: false })}
        onKeyDown={press}
      />
      <p className={`${styles.count} ${styles.loading}`}>{palette.loading}</p>
      <PaletteResults query={query} onActiveChange={setActiveId} onChoose={choose} />
    </dialog>
  );
}
