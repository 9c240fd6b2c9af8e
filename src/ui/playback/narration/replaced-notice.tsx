/**
 * Mounts the notice about replaced commands. It follows an ordinary command, so it takes no row from the stage: each screen gives it room
 * in its narration or its controls.
 */

import type { ReactNode } from 'react';
import { useSessionState } from '../../session-context.tsx';
import { ReplacedCommands } from './replaced-commands.tsx';

export function useHasReplacedCommands(): boolean {
  return useSessionState(({ replacedCommands }) => replacedCommands > 0);
}

export function ReplacedNotice({ className }: { readonly className?: string | undefined }): ReactNode {
  return useHasReplacedCommands() && <ReplacedCommands className={className} />;
}
