/** The panel under the logs: the inspector, Events or the legend. On a phone it is a sheet. */
import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react';
import { Button } from '../controls/button.tsx';
import { useEscape } from '../controls/escape-stack.ts';
import { Icon } from '../controls/icon.tsx';
import { lazy } from '../controls/loading/lazy.ts';
import { PartBoundary } from '../controls/notices/failure.tsx';
import { Segmented } from '../controls/segmented.tsx';
import { useHasSceneList } from '../playback/narration/scenes/scene-label.tsx';
import { Throttled, useSession, useSessionState, useText } from '../session-context.tsx';
import { useIsLargeCluster } from '../stage/ring/with-ring.tsx';
import { useLesson } from '../state/open-lesson.ts';
import { changeSidePanel, closeSidePanel, openTab, type SidePanelState, tabTitle, useSidePanel } from '../tabs.ts';
import { hasInspectedSelection } from './follow-tabs.ts';
import styles from './side.module.css';
import { Tool } from './tools.tsx';

const DetailsPanel = lazy(async () => (await import('./side-panels.ts')).DetailsPanel);
const ClusterPanel = lazy(async () => (await import('./side-panels.ts')).ClusterPanel);
const LegendPanel = lazy(async () => (await import('./side-panels.ts')).LegendPanel);
const EventsPanel = lazy(async () => (await import('./side-panels.ts')).EventsPanel);
const InboxPanel = lazy(async () => (await import('./side-panels.ts')).InboxPanel);

type Pane = SidePanelState['pane'];

interface SideProps {
  readonly isSheet: boolean;
  /** False if Events has a column of its own. */
  readonly hasEvents: boolean;
  /** The panel is shown only because the user has opened it. */
  readonly canClose: boolean;
  /** False where the panel is too low for a row of tabs. */
  readonly hasTabs?: boolean;
}

export function Side({ isSheet, hasEvents, canClose, hasTabs = true }: SideProps): ReactNode {
  const text = useText();
  const session = useSession();
  const pane = useSidePanel((state) => (hasEvents || state.pane !== 'events' ? state.pane : 'inspector'));
  const tool = useSidePanel((state) => state.tool);
  const isLarge = useIsLargeCluster();
  const close = (): void => {
    closeSidePanel();
    session.select(null);
  };
  useEscape('panel', close, () => canClose);
  const box = useRef<HTMLDivElement>(null);
  const isBelowChallenge = useLesson().open?.kind === 'challenges' && isSheet;
  // A challenge's text leaves no room for the sheet on the screen.
  useEffect(() => {
    if (isBelowChallenge) box.current?.scrollIntoView({ block: 'nearest' });
  }, [isBelowChallenge]);
  return (
    <div ref={box} className={styles.side} data-part="side" data-sheet={isSheet} data-tabs={hasTabs} data-paper="no">
      <div className={styles.head}>
        {hasTabs && <PaneTabs panes={hasEvents ? ['inspector', 'events', 'legend'] : ['inspector', 'legend']} current={pane} />}
        {canClose && (
          <Button kind="icon" label={text.layout.side.close} onClick={close}>
            <Icon name="close" size={16} />
          </Button>
        )}
      </div>
      <div
        id="side-pane"
        className={styles.pane}
        role="tabpanel"
        tabIndex={-1}
        aria-label={tabTitle(text, pane === 'inspector' ? (tool ?? 'details') : pane)}
      >
        <Throttled rate={isLarge ? 'slow' : 'medium'}>
          <PartBoundary resetKey={pane}>
            {pane === 'events' && <Events />}
            {pane === 'legend' && <Legend />}
            {pane === 'inspector' && <Inspector />}
          </PartBoundary>
        </Throttled>
      </div>
    </div>
  );
}

function PaneTabs({ panes, current }: { readonly panes: readonly Pane[]; readonly current: Pane }): ReactNode {
  const text = useText();
  return (
    <Segmented
      label={text.layout.side.label}
      panel="side-pane"
      segments={panes.map((pane) => ({
        value: pane,
        content: tabTitle(text, pane === 'inspector' ? 'details' : pane),
        'data-pane': pane,
      }))}
      chosen={current}
      onChoose={(pane) => changeSidePanel({ pane, isOpened: true, ...(pane === current && pane === 'inspector' && { tool: null }) })}
    />
  );
}

/** The open tool, else the selection, else the cluster as a whole. */
function Inspector(): ReactNode {
  const text = useText();
  const tool = useSidePanel((state) => state.tool);
  const session = useSession();
  const hasSceneList = useHasSceneList();
  const hasSelection = useSessionState(() => hasInspectedSelection(session));
  const selectedType = useSessionState(({ selection }) => selection?.type);
  // Other contents begin at the top. Two objects of one kind keep the scroll position, so that they can be compared.
  const contents = tool ?? (hasSelection ? selectedType : 'cluster');
  return (
    <>
      {tool !== null && (
        <div className={styles.toolHead}>
          <Button kind="icon" label={text.screen.top.backTo(tabTitle(text, 'details'))} onClick={() => openTab('details')}>
            <Icon name="left" />
          </Button>
          <strong>{tool === 'outcome' && !hasSceneList ? text.summary.allLines : tabTitle(text, tool)}</strong>
        </div>
      )}
      <div key={contents} className={styles.body} {...panelContent(tabTitle(text, tool ?? 'details'), 0)}>
        <PartBoundary>{tool !== null ? <Tool name={tool} /> : hasSelection ? <DetailsPanel /> : <ClusterPanel />}</PartBoundary>
      </div>
    </>
  );
}

/**
 * Returns the attributes of the element that takes the focus when a panel opens. It is a group, because Orca does not speak the name of a
 * focused tab panel. If it scrolls, it must be a Tab stop.
 */
function panelContent(name: string, tabIndex: 0 | -1): ComponentProps<'div'> & { readonly 'data-panel-content': '' } {
  return { role: 'group', 'aria-label': name, tabIndex, 'data-panel-content': '' };
}

function Legend(): ReactNode {
  const text = useText();
  return (
    <div className={styles.body} {...panelContent(tabTitle(text, 'legend'), 0)}>
      <LegendPanel />
    </div>
  );
}

/** The events of the run, or the messages that are in flight now. */
export function Events(): ReactNode {
  const text = useText();
  const showsFlights = useSidePanel((state) => state.showsFlights);
  const filter = (
    <label className={styles.check}>
      <input
        type="checkbox"
        checked={showsFlights}
        data-filter="flights"
        onChange={() => changeSidePanel({ showsFlights: !showsFlights })}
      />
      {tabTitle(text, 'network')}
    </label>
  );
  return (
    <div className={styles.events} data-flights={showsFlights} {...panelContent(tabTitle(text, 'events'), -1)}>
      {filter}
      {showsFlights ? (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
        <div className={styles.body} tabIndex={0}>
          <InboxPanel />
        </div>
      ) : (
        <EventsPanel />
      )}
    </div>
  );
}
