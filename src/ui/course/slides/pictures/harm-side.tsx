/** One run of a rule's pair at the harm, without its title and its caption. */
import { type ReactNode, useEffect } from 'react';
import type { Side } from '#sim';
import { SideStage } from '../../../compare/side.tsx';
import { usePosition } from '../../../compare/use-position.ts';
import { useView } from '../../../current-view.ts';
import { SessionContext } from '../../../session-context.tsx';
import type { OpenComparison } from '../../../state/comparison/comparison.ts';
import styles from './run-picture.module.css';

export function HarmSide({ open, side }: { readonly open: OpenComparison; readonly side: Side }): ReactNode {
  const { comparison } = open;
  const view = useView();
  const position = usePosition(open);
  useEffect(() => void comparison.showOutcome(), [comparison]);
  // An empty still counts as loading, so no picture is taken before the harm.
  if (position.harm === undefined) return null;
  return (
    <section className={styles.side} data-part="picture">
      <SessionContext value={comparison.sessions[side]}>
        <SideStage open={open} side={side} view={view} />
      </SessionContext>
    </section>
  );
}
