/** The buttons that lead beyond the last chapter. */
import type { ReactNode } from 'react';
import { navigate } from '#page/route.ts';
import { Button } from '../../controls/button.tsx';
import { useText } from '../../session-context.tsx';

/** The value of the parameter `chapter` that opens the summary. */
export const SUMMARY = 'summary';

export function openSummary(): void {
  navigate({ screen: 'learn', parameters: { chapter: SUMMARY } });
}

export function ContinueWithSummary(): ReactNode {
  const { course: words } = useText();
  return (
    <Button kind="strong" onClick={openSummary}>
      {words.continueWith(words.summary.title)}
    </Button>
  );
}

export function ContinueWithPart({ part }: { readonly part: 'etcd' | 'challenges' }): ReactNode {
  const { course: words } = useText();
  return (
    <Button kind="strong" onClick={() => navigate({ screen: 'learn', parameters: { part } })}>
      {words.continueWith(words.sections[part])}
    </Button>
  );
}
