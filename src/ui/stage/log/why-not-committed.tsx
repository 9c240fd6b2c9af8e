/** Offers the question why an entry that is stored on a majority is not committed. */

import type { ReactNode } from 'react';
import { entryAt, type Frame, leaderOf } from '#sim';
import { majorityStable } from '#view/log';
import { configurationOf } from '#view/network';
import { OUTCOMES } from '#view/step';
import { TextButton } from '../../controls/button.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { askWhyNot, useHasKnownRules } from '../../state/asking.ts';
import { hasChosenMarks, useFocus, useIsQuestionOpen } from '../../state/stage-scene.ts';
import styles from './log-grid.module.css';

export function WhyNotCommitted({ frame, isShort }: { readonly frame: Frame; readonly isShort: boolean }): ReactNode {
  const isAsking = useIsQuestionOpen();
  const hasKnownRules = useHasKnownRules();
  const session = useSession();
  const { log } = useText().stage;
  // At a harm, the question would seem to be about the harmed entry.
  const isAtHarm = hasChosenMarks(useFocus());
  const index = majorityStable(frame.nodes, configurationOf(frame));
  let commit = Math.max(...frame.nodes.map((node) => node.commit));
  // A crash can erase the commit index of the only node that knew it.
  while (commit < index && OUTCOMES.commitAt(session, commit + 1, frame.number) !== undefined) commit += 1;
  if (commit >= index || isAsking || isAtHarm || !hasKnownRules) return null;
  const holder = leaderOf(frame) ?? frame.nodes.find((node) => entryAt(node.log, commit + 1) !== undefined);
  const entry = holder === undefined ? undefined : entryAt(holder.log, commit + 1);
  if (holder === undefined || entry === undefined) return null;
  return (
    <TextButton
      className={styles.whyNot}
      data-low=""
      data-needs-page=""
      aria-label={log.whyNot}
      title={log.whyNotTitle(index, commit)}
      onClick={() => {
        const asked = { node: holder.id, term: entry.term, index: entry.index };
        session.select({ type: 'entry', ...asked });
        askWhyNot(session, { type: 'not-committed', ...asked });
      }}
    >
      {isShort ? '?' : log.whyNot}
    </TextButton>
  );
}
