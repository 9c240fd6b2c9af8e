/** The view switch, Compare and Details. They stand at the right of the headline, or in a phone's More menu. */

import type { ReactNode } from 'react';
import { ViewSwitch } from '../../stage/views/view-switch.tsx';
import { useIsNarrow } from '../../state/layout.ts';
import { CompareButton } from './compare-button.tsx';
import { DetailsMenu } from './details-menu.tsx';
import styles from './stage-bar.module.css';
import { ViewTool } from './view-tool.tsx';

interface StageBarProps {
  /** The user may change the run. */
  readonly withCommands: boolean;
  readonly withPanels: boolean;
}

export function StageBar({ withCommands, withPanels }: StageBarProps): ReactNode {
  // The bar is aligned to the right, so a tool that comes and goes on its left does not move the switch.
  const isNarrow = useIsNarrow();
  return (
    <div className={styles.bar} data-part="stage-bar" data-paper="no">
      {withCommands && !isNarrow && <ViewTool />}
      <ViewSwitch />
      <div className={styles.tools}>
        {withCommands && isNarrow && <ViewTool />}
        {withCommands && <CompareButton />}
        {withPanels && <DetailsMenu />}
      </div>
    </div>
  );
}
