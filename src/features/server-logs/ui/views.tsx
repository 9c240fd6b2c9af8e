/** Other views of the same run: events, messages over time, text. They are the page's own. */

import { Suspense, useState } from 'react';
import { Segmented } from '#ui/controls/segmented.tsx';
import { useWords } from '#ui/feature-text.ts';
import { EventsPanel } from '#ui/inspector/events-panel.tsx';
import { SpaceTime } from '#ui/space-time/space-time.tsx';
import { TextPanel } from '#ui/text-view/text-panel.tsx';
import { LOGS_WORDS } from '../text/index.ts';
import styles from './observed.module.css';

const VIEWS = { events: EventsPanel, 'space-time': SpaceTime, text: TextPanel };
type View = keyof typeof VIEWS;
const NAMES = Object.keys(VIEWS) as readonly View[];

export function Views() {
  const { layout, serverLogs } = useWords(LOGS_WORDS);
  const [view, setView] = useState<View>('events');
  const Body = VIEWS[view];
  return (
    <div className={styles.views}>
      <Segmented
        className={styles.tabs}
        label={serverLogs.stage.views}
        panel="observed-view"
        segments={NAMES.map((name) => ({ value: name, content: layout.tabs[name] }))}
        chosen={view}
        onChoose={setView}
      />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
      <div id="observed-view" className={styles.view} role="tabpanel" tabIndex={0} aria-label={layout.tabs[view]} data-view={view}>
        <Suspense>
          <Body />
        </Suspense>
      </div>
    </div>
  );
}
