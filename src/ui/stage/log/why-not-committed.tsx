/** Offers the question why an entry that is stored on a majority is not committed. */

import type { ReactNode } from 'react';
import { entryAt, type Frame, leaderOf, nodeOf } from '#sim';
import { majorityStable } from '#view/log';
import { configurationOf } from '#view/network';
import type { MarkOf } from '#view/step';
import { commitAt } from '#view/summary';
import { TextButton } from '../../controls/button.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { hasChosenMarks, useFocus, useIsQuestionOpen } from '../../state/stage-scene.ts';
import { askWhyNot, useHasKnownRules } from '../../state/steps/asking.ts';
import styles from './log-grid.module.css';

interface WhyNotProps {
  readonly frame: Frame;
  /** The tally beside the question. If it counts the copies of an entry, the question is about that entry. */
  readonly tally: MarkOf<'tally'> | undefined;
  readonly isShort: boolean;
}

export function WhyNotCommitted({ frame, tally, isShort }: WhyNotProps): ReactNode {
  const isAsking = useIsQuestionOpen();
  const hasKnownRules = useHasKnownRules();
  const session = useSession();
  const { log } = useText().stage;
  // At a harm, the question would seem to be about the harmed entry.
  const isAtHarm = hasChosenMarks(useFocus());
  const index = majorityStable(frame.nodes, configurationOf(frame));
  let commit = Math.max(...frame.nodes.map((node) => node.commit));
  // A crash can erase the commit index of the only node that knew it.
  while (commit < index && commitAt(session, commit + 1, frame.number) !== undefined) commit += 1;
  if (commit >= index || isAsking || isAtHarm || !hasKnownRules) return null;
  const counted = tally?.majority.of === 'copies' && tally.majority.index > commit ? tally : undefined;
  const askedIndex = counted?.majority.index ?? commit + 1;
  const leader = counted === undefined ? leaderOf(frame) : nodeOf(frame.nodes, counted.node);
  const holder = leader ?? frame.nodes.find((node) => entryAt(node.log, askedIndex) !== undefined);
  const entry = holder === undefined ? undefined : entryAt(holder.log, askedIndex);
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
