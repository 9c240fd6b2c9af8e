/** The Partition menu of the stage: drawing a partition, the common shapes, and the way to the table of groups. */

import { type ReactNode, Suspense } from 'react';
import { isEnabled, runAction } from '../actions/action.ts';
import { useActionContext } from '../actions/context.ts';
import { STAGE_ACTIONS } from '../actions/stage-actions.ts';
import { Menu, MenuItem } from '../controls/menu.tsx';
import { lazy } from '../loading/lazy.ts';
import { MayWait } from '../loading/not-loaded.tsx';
import { useFirstPageText, useText } from '../session-context.tsx';
import { openTab, panelWords } from '../tabs.ts';

const PartitionShapes = lazy(async () => (await import('../network/partition-shapes.tsx')).PartitionShapes);

export function PartitionMenu(): ReactNode {
  const { partition } = useFirstPageText().layout.menus;
  return (
    <Menu title={partition} align="end" face={partition} hasArrow>
      <MayWait>
        <Items />
      </MayWait>
    </Menu>
  );
}

function Items(): ReactNode {
  const text = useText();
  const context = useActionContext();
  const { draw } = text.layout.menus;
  return (
    <>
      <MenuItem
        title={draw}
        about={text.network.draw.hint}
        disabled={!isEnabled(STAGE_ACTIONS.partition, context)}
        onClick={() => runAction(STAGE_ACTIONS.partition, context)}
      />
      <Suspense>
        <PartitionShapes />
      </Suspense>
      <hr />
      <MenuItem {...panelWords(text, 'groups')} onClick={() => openTab('groups')} />
    </>
  );
}
