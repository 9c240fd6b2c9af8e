/** The buttons that lead to the features: in the top bar where it has room, and at the top of the scenario list. */

import type { Language } from '#view/text';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { features } from '../installed-features.ts';
import { useFirstPageText, useSession } from '../session-context.tsx';
import { leaveLesson } from '../state/open-lesson.ts';
import { openTab } from '../tabs.ts';

interface EntryPointsProps {
  readonly kind: 'plain' | 'quiet';
  /** Called before a feature opens. */
  readonly onOpen?: () => void;
}

export function EntryPoints({ kind, onOpen }: EntryPointsProps) {
  const session = useSession();
  const language = useFirstPageText().language as Language;
  return features().list.map(
    ({ id, icon, entry }) =>
      entry && (
        <Button
          key={id}
          kind={kind}
          onClick={() => {
            onOpen?.();
            leaveLesson();
            if (entry.preset === undefined) openTab(id);
            else void session.openPreset(entry.preset);
          }}
        >
          <Icon path={icon} size={16} />
          {entry.title[language]}
        </Button>
      ),
  );
}
