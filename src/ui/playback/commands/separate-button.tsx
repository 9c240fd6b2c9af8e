/** Makes the nodes that the user has picked in rows a side of their own. */
import { type ReactNode, useEffect } from 'react';
import { groupsAfterLasso } from '#view/network';
import { Button } from '../../controls/button.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { giveCommand } from '../../state/commands/allowed-commands.ts';
import { clearPicks, usePicks } from '../../state/commands/picks.ts';
import { useSides } from '../../state/sides.ts';
import { dropDrawingTool } from '../../state/tools/drawing-tool.ts';

export function SeparateButton(): ReactNode {
  const session = useSession();
  const groups = groupsAfterLasso(useSides(), usePicks());
  useEffect(() => () => clearPicks(session), [session]);
  const separate = (): void => {
    dropDrawingTool(session);
    if (groups !== undefined) void giveCommand(session, { type: 'partition', groups });
  };
  return (
    <Button kind="strong" disabled={groups === undefined} onClick={separate}>
      {useText().network.draw.separate}
    </Button>
  );
}
