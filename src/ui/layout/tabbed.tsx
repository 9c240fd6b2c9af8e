/**
 * One place for several panels: a row of tabs and the panel that is chosen. Arrow keys move between tabs. Those that do not fit stand in further
 * rows, of which the one with the chosen tab shows; the button after the row lists all panels.
 */
import type { KeyboardEvent, ReactNode, RefObject } from 'react';
import { Suspense, useEffect, useRef } from 'react';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useFirstPageText } from '../session-context.tsx';
import { openDialog } from '../state/page-dialogs.ts';
import type { Dock, TabName } from '../tabs.ts';
import { openTab, tabTitle, useTab } from '../tabs.ts';
import { PANELS } from './panels.tsx';
import styles from './tabbed.module.css';

interface TabbedProps {
  readonly dock: Dock | 'all';
  readonly names: readonly TabName[];
  /** Buttons at the end of the row. */
  readonly tools?: ReactNode;
  /** Only the tabs are shown. */
  readonly isFolded?: boolean;
}

/** Its row shows, whatever the width; the page itself stays where it was scrolled to. */
function useRowOf(chosen: TabName | undefined): RefObject<HTMLDivElement | null> {
  const rows = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = rows.current;
    const tab = document.getElementById(`tab-${chosen}`);
    if (box === null || tab === null) return;
    const show = () => {
      box.scrollTop = tab.offsetTop - box.offsetTop;
    };
    const observer = new ResizeObserver(show);
    observer.observe(box);
    show();
    return () => observer.disconnect();
  }, [chosen]);
  return rows;
}

/** A panel that is asked for on a low screen is scrolled to; one that comes by itself leaves the page where it is. */
function askFor(name: TabName, tab: HTMLElement): void {
  openTab(name);
  tab.closest('[data-part="sheet"]')?.scrollIntoView({ block: 'nearest' });
}

export function Tabbed({ dock, names, tools, isFolded = false }: TabbedProps) {
  const text = useFirstPageText();
  const wanted = useTab(dock);
  const chosen = names.includes(wanted) ? wanted : names[0];
  const panel = chosen === undefined ? undefined : PANELS[chosen];
  const rows = useRowOf(chosen);
  if (chosen === undefined || panel === undefined) return null;
  const box = `panel-${dock}`;
  const press = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (step === 0) return;
    event.preventDefault();
    const next = names[(names.indexOf(chosen) + step + names.length) % names.length];
    if (next === undefined) return;
    openTab(next);
    document.getElementById(`tab-${next}`)?.focus();
  };
  return (
    <div className={styles.tabbed}>
      <div className={styles.row}>
        <div ref={rows} className={styles.tabs} role="tablist" aria-label={text.layout.docks[dock]}>
          {names.map((name) => (
            <button
              key={name}
              id={`tab-${name}`}
              type="button"
              role="tab"
              className={styles.tab}
              aria-selected={name === chosen && !isFolded}
              aria-controls={box}
              tabIndex={name === chosen ? 0 : -1}
              onClick={({ currentTarget }) => askFor(name, currentTarget)}
              onKeyDown={press}
            >
              {tabTitle(text, name)}
            </button>
          ))}
        </div>
        <Button kind="icon" label={text.layout.docks.all} aria-haspopup="dialog" onClick={() => openDialog('panels')}>
          <Icon name="panels" />
        </Button>
        {tools}
      </div>
      <div
        id={box}
        hidden={isFolded}
        className={styles.panel}
        role="tabpanel"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
        tabIndex={0}
        aria-labelledby={`tab-${chosen}`}
        data-bare={panel.bare}
      >
        <Suspense>{!isFolded && <panel.Body />}</Suspense>
      </div>
    </div>
  );
}
