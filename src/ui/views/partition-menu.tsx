/** The Partition menu of the stage: drawing a partition, the common shapes, and the way to the table of groups. */

import { type ReactNode, Suspense } from 'react';
import { Menu, MenuItem } from '../controls/menu.tsx';
import { lazy } from '../loading/lazy.ts';
import { MayWait } from '../loading/not-loaded.tsx';
import { useFirstPageText, useSession, useSessionState, useText } from '../session-context.tsx';
import { toggleDrawingTool } from '../stage/network/drawing-tool.ts';
import { useCanGive } from '../state/allowed-commands.ts';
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
  const session = useSession();
  const canGive = useCanGive();
  const hasPeers = useSessionState(({ cursor }) => session.frame(cursor).nodes.length > 1);
  const { draw } = text.layout.menus;
  return (
    <>
      <MenuItem
        title={draw}
        about={text.network.draw.hint}
        disabled={!hasPeers || !canGive({ type: 'partition', groups: [] })}
        onClick={() => toggleDrawingTool(session)}
      />
      <Suspense>
        <PartitionShapes />
      </Suspense>
      <hr />
      <MenuItem {...panelWords(text, 'groups')} onClick={() => openTab('groups')} />
    </>
  );
}
