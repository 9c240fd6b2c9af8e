/** The keys that work on a screen without a run. A screen with a run listens to all the shortcuts, including these. */
import { useEffect } from 'react';
import { shortcutOf } from '../../actions/keys/shortcut-of.ts';
import type { FeatureScreen } from '../../feature.ts';
import { openDialog } from '../../state/page-dialogs.ts';

export function useHeaderKeys({ showsRun }: FeatureScreen, hasSearch: boolean): void {
  useEffect(() => {
    if (showsRun) return;
    const open = (event: KeyboardEvent): void => {
      const id = shortcutOf(event);
      if (id !== 'help' && !(id === 'palette' && hasSearch)) return;
      event.preventDefault();
      openDialog(id);
    };
    window.addEventListener('keydown', open);
    return () => window.removeEventListener('keydown', open);
  }, [showsRun, hasSearch]);
}
