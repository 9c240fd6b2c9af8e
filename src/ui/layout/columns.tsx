/**
 * The parts of the screen side by side, in the order of the layout chosen. The stage is one element in all of them: it is never
 * made anew, and its box changes only when a person changes a part's size, never by itself.
 */
import { type ReactNode, useEffect } from 'react';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useView } from '../current-view.ts';
import { useFirstPageText } from '../session-context.tsx';
import { useLesson } from '../state/open-lesson.ts';
import type { TabName } from '../tabs.ts';
import { TABS, tabTitle, useTab } from '../tabs.ts';
import { Caption } from '../views/caption.tsx';
import { Stage } from '../views/stage.tsx';
import { StageBar } from '../views/stage-bar.tsx';
import styles from './columns.module.css';
import type { LayoutState, Part } from './layout.ts';
import { isOpen, openPart, openSheet, pin, useLayout } from './layout.ts';
import { LegendPanel } from './legend-panel.tsx';
import { PANEL_NAMES, Place } from './panels.tsx';
import { Rail } from './rail.tsx';
import { Separator } from './separator.tsx';
import { Tabbed } from './tabbed.tsx';

/** The panels of the left and the right place; what is pinned or has a place of its own is not among them. */
function useNames(): { readonly left: readonly TabName[]; readonly right: readonly TabName[] } {
  const name = useLayout((state) => state.name);
  const pinned = useLayout((state) => state.pinned);
  const free = PANEL_NAMES.filter((tab) => tab !== pinned && !(name === 'debug' && tab === 'space-time'));
  if (name === 'learn') return { left: [], right: free };
  // The legend is for Learn, where there is room for it.
  const right = free.filter((tab) => TABS[tab] === 'right' && tab !== 'legend');
  return { left: free.filter((tab) => TABS[tab] === 'left'), right };
}

/** Without `hasPanels`, the Simple layout shows only the stage, with the logs on it. */
export function Columns({ hasPanels }: { readonly hasPanels: boolean }) {
  const name = useLayout((state) => state.name);
  const narrow = useLayout((state) => state.shape === 'narrow');
  const middle = <Middle key="middle" showsLogs={!hasPanels} />;
  const left = <Left key="left" />;
  const right = <Right key="right" />;
  if (narrow) return middle;
  if (name === 'learn') return hasPanels ? [middle, right] : [middle];
  return name === 'lab' ? [left, middle, right] : [middle, left, right];
}

/** The one place of a phone for all panels, under the transport. Beside the larger views it shows only its tabs until one is opened. */
export function Sheet() {
  const { name } = useView();
  const isOpened = useLayout((state) => state.isSheetOpened);
  // biome-ignore lint/correctness/useExhaustiveDependencies: every view begins with the whole stage.
  useEffect(() => () => openSheet(false), [name]);
  const isFolded = name !== 'cluster' && !isOpened;
  return (
    <div className={styles.sheet} data-part="sheet" data-folded={isFolded}>
      {!isFolded && <Separator part="sheet" edge="top" />}
      <Tabbed dock="all" names={PANEL_NAMES} isFolded={isFolded} tools={name !== 'cluster' && !isFolded && <FoldSheet />} />
    </div>
  );
}

function FoldSheet() {
  const { layout } = useFirstPageText();
  return (
    <Button kind="icon" label={layout.hide(layout.docks.all)} onClick={() => openSheet(false)}>
      <Icon name="close" size={16} />
    </Button>
  );
}

interface MiddleProps {
  readonly hasPanels?: boolean;
  readonly hasBar?: boolean;
  readonly showsLogs?: boolean;
}

/** The stage with its caption. Without panels, the stage shows the logs itself and offers no commands. */
export function Middle({ hasPanels = true, hasBar = true, showsLogs = !hasPanels }: MiddleProps) {
  const view = useView().name;
  const hasCaption = !useLayout(hasSentenceBesideEvents);
  const below = useLayout((state) => isOpen(state, 'below')) && view !== 'space-time';
  const learn = useLayout((state) => state.name === 'learn');
  const { open: lesson } = useLesson();
  const withCommands = hasPanels && (!learn || lesson === null || lesson.kind === 'challenges');
  return (
    <div className={styles.middle} data-part="middle">
      <Stage
        bar={hasBar && <StageBar commands={!withCommands ? 'none' : learn ? 'simple' : 'full'} />}
        withLogs={showsLogs || (learn && view !== 'cluster')}
      />
      {hasCaption && <Caption tells={learn ? 'story' : 'events'} />}
      {below && (
        <div className={styles.below} data-part="below">
          <Separator part="below" edge="top" />
          <Place name="space-time" />
        </div>
      )}
    </div>
  );
}

/** In Debug the sentence stands under the table of events, where that is open. */
function hasSentenceBesideEvents(state: LayoutState): boolean {
  return state.name === 'debug' && state.shape === 'wide' && isOpen(state, 'left');
}

function Left() {
  const { left } = useNames();
  const debug = useLayout((state) => state.name === 'debug');
  const open = useLayout((state) => isOpen(state, 'left'));
  const floats = useLayout((state) => state.shape === 'medium');
  const sentence = useLayout(hasSentenceBesideEvents);
  const chosen = useTab('left');
  return (
    <div className={styles.left} data-part="left" data-open={open} data-floats={floats} data-side={debug ? 'after' : 'before'}>
      {(floats || !open) && <Rail part="left" names={left} chosen={open ? chosen : undefined} />}
      {open && (
        <div className={styles.dock}>
          <Tabbed dock="left" names={left} tools={<Fold part="left" />} />
        </div>
      )}
      {sentence && <Caption tells="events" />}
      {open && !floats && <Separator part="left" edge={debug ? 'left' : 'right'} />}
    </div>
  );
}

function Right() {
  const { right } = useNames();
  const learn = useLayout((state) => state.name === 'learn');
  const pinned = useLayout((state) => state.pinned);
  const view = useView().name;
  // The stage shows the same already: as its main view, or in the Simple layout as the logs beside it.
  const isOnStage = view !== 'cluster' && (pinned === view || (learn && pinned === 'logs'));
  const stacked = useLayout((state) => isOpen(state, 'pinned')) && pinned !== null && !isOnStage;
  const open = useLayout((state) => isOpen(state, 'right'));
  if (learn && view !== 'cluster' && !stacked && !open) return null;
  if (!learn && !stacked && !open) {
    return (
      <div className={styles.right} data-part="right" data-open={false}>
        <Rail part="right" names={right} chosen={undefined} />
      </div>
    );
  }
  return (
    <div className={styles.right} data-part="right" data-open={true}>
      {stacked && (
        <div className={styles.pinned} data-part="pinned" data-alone={!open && !learn}>
          <Place name={pinned} />
          <Separator part="pinned" edge="bottom" />
        </div>
      )}
      <div className={styles.tabs} data-part="tabs">
        {open ? (
          <Tabbed dock={learn ? 'all' : 'right'} names={right} tools={<Tools pinned={pinned} />} />
        ) : learn ? (
          <LegendPanel />
        ) : (
          <Rail part="right" names={right} chosen={undefined} />
        )}
      </div>
      <Separator part="right" edge="left" />
    </div>
  );
}

function Tools({ pinned }: { readonly pinned: TabName | null }): ReactNode {
  const text = useFirstPageText();
  const { layout } = text;
  const learn = useLayout((state) => state.name === 'learn');
  const chosen = useTab('right');
  return (
    <>
      {!learn && (
        <Button
          kind="icon"
          label={pinned === null ? layout.pin(tabTitle(text, chosen)) : layout.unpin(tabTitle(text, pinned))}
          aria-pressed={pinned !== null}
          onClick={() => pin(pinned === null ? chosen : null)}
        >
          <Icon name="pin" />
        </Button>
      )}
      <Fold part="right" />
    </>
  );
}

function Fold({ part }: { readonly part: Part }) {
  const { layout } = useFirstPageText();
  return (
    <Button kind="icon" label={layout.hide(layout.parts[part])} onClick={() => openPart(part, false)}>
      <Icon name="close" size={16} />
    </Button>
  );
}
