/** Where time stops, which places are worth finding again, and which other futures there are. */
import { useSession, useSessionState } from '../../session-context.tsx';
import { Bookmarks } from './bookmarks.tsx';
import { Branches } from './branches.tsx';
import { Breakpoints } from './breakpoints.tsx';

export function TimePanel() {
  const session = useSession();
  const hasBranches = useSessionState(() => session.branches().length > 0);
  return (
    <>
      {hasBranches && <Branches />}
      <Breakpoints />
      <Bookmarks />
      {!hasBranches && <Branches />}
    </>
  );
}
