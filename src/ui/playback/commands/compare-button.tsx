import type { ReactNode } from 'react';
import { Button } from '../../controls/button.tsx';
import { useText } from '../../session-context.tsx';
import { useAllowsComparison } from '../../state/open-lesson.ts';
import { openDialog } from '../../state/page-dialogs.ts';

export function CompareButton(): ReactNode {
  const { compare } = useText().views;
  if (!useAllowsComparison()) return null;
  return (
    <Button kind="plain" aria-haspopup="dialog" data-act="compare" onClick={() => openDialog('compare')}>
      {compare}
    </Button>
  );
}
