/** The buttons that open a panel under the logs, and close it again. */
import type { ReactNode } from 'react';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useFirstPageText, useSessionState } from '../session-context.tsx';
import { closeSidePanel, openTab, useSidePanel } from '../tabs.ts';
import styles from './stage-bar.module.css';

const PANELS = [
  { tab: 'cluster', icon: 'details' },
  { tab: 'events', icon: 'events' },
  { tab: 'legend', icon: 'help' },
] as const;

export function PanelButtons(): ReactNode {
  const { tabs, side } = useFirstPageText().layout;
  const hasSelection = useSessionState(({ selection }) => selection !== null);
  const open = useSidePanel(({ isOpened, pane, tool }) => {
    if (!isOpened) return undefined;
    return pane === 'inspector' && tool === null && !hasSelection ? 'cluster' : pane;
  });
  return (
    <div className={styles.panels}>
      {PANELS.map(({ tab, icon }) => (
        <Button
          key={tab}
          kind="plain"
          label={tabs[tab]}
          aria-pressed={tab === open}
          data-opens-side={tab}
          onClick={() => (tab === open ? closeSidePanel() : openTab(tab))}
        >
          <Icon name={icon} size={20} />
          <span>{tab === 'cluster' ? side.nodes : tabs[tab]}</span>
        </Button>
      ))}
    </div>
  );
}
