/** The events, the space-time diagram and the text view of a recorded run, as tabs. */

import { type ReactNode, useState } from 'react';
import { Segmented } from '../../controls/segmented.tsx';
import { EventsPanel } from '../../panels/inspector/events-panel.tsx';
import { TextPanel } from '../../panels/text-view/text-panel.tsx';
import { useText } from '../../session-context.tsx';
import { SpaceTime } from '../../stage/space-time/space-time.tsx';
import styles from './recording-views.module.css';

const VIEWS = { events: EventsPanel, 'space-time': SpaceTime, text: TextPanel };
type View = keyof typeof VIEWS;
const NAMES = Object.keys(VIEWS) as readonly View[];

export function RecordingViews({ label }: { readonly label: string }): ReactNode {
  const { layout } = useText();
  const [view, setView] = useState<View>('events');
  const Body = VIEWS[view];
  return (
    <div className={styles.views}>
      <Segmented
        className={styles.tabs}
        label={label}
        panel="observed-view"
        segments={NAMES.map((name) => ({ value: name, content: layout.tabs[name] }))}
        chosen={view}
        onChoose={setView}
      />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
      <div id="observed-view" className={styles.view} role="tabpanel" tabIndex={0} aria-label={layout.tabs[view]} data-view={view}>
        <Body />
      </div>
    </div>
  );
}
