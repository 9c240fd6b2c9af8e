/**
 * The line after the last index that is stored on a majority of the voters. It is a fact about the cluster that no single node need know,
 * and it does not mean committed (section 5.4.2): the gap to the highest commit index is shaded. The ring counts the copies of the leader's
 * own entries, so the line is drawn only for uncommitted entries of earlier terms.
 */

import type { ReactNode } from 'react';
import { useContext } from 'react';
import type { Index } from '#raft';
import { entryAt, type Frame, leaderOf } from '#sim';
import { columnLeft, columnOf, type LogAxis, type LogGeometry, majorityStable } from '#view/log';
import { configurationOf } from '#view/network';
import { TextButton } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useFirstPageText, useSession, useSessionState } from '../session-context.tsx';
import { useIsAsking } from '../state/open-lesson.ts';
import { SlideContext } from '../state/slide.ts';
import { askWhyNot, useHasKnownRules } from '../why/asking.ts';
import styles from './log-grid.module.css';

interface QuorumLineProps {
  readonly frame: Frame;
  readonly axis: LogAxis;
  readonly geometry: LogGeometry;
  /** The part of the grid that is in sight. */
  readonly view: { readonly left: number; readonly width: number };
}

/** Upper bounds for the width of the label, and of the label with the "Why not committed?" link. */
const LABEL_WIDTH = { alone: 136, withLink: 290, arrow: 18 };

export function QuorumLine({ frame, axis, geometry, view }: QuorumLineProps) {
  const { stage, views } = useFirstPageText();
  const { index, commit, canAsk } = useMajority(frame);
  const isSlide = useContext(SlideContext) !== undefined;
  const leader = leaderOf(frame);
  if (commit >= index) return null;
  const endOf = (last: number) => columnLeft(geometry, columnOf(axis, last) + 1) - 2;
  if (leader !== undefined && entryAt(leader.log, index)?.term === leader.term) {
    const left = Math.min(endOf(commit) + 2, view.left + view.width - geometry.stats - LABEL_WIDTH.alone);
    return <UncommittedHint frame={frame} left={Math.max(view.left + geometry.names, left)} />;
  }
  const at = endOf(index);
  if (columnOf(axis, index) < 0 || at - view.left < geometry.names || at > view.left + view.width) return null;
  const hasLink = canAsk && !isSlide && view.width > LABEL_WIDTH.withLink;
  const needed = hasLink ? LABEL_WIDTH.withLink : LABEL_WIDTH.alone;
  const fitsBefore = at - view.left > needed;
  const fitsAfter = view.left + view.width - at > needed + LABEL_WIDTH.arrow;
  const place = fitsBefore ? { right: `calc(100% - ${at - 4}px)` } : { left: fitsAfter ? at + 6 : view.left + 4 };
  return (
    <>
      <span className={styles.gap} style={{ left: endOf(commit), width: at - endOf(commit) }} />
      <span
        className={styles.majority}
        style={{ left: at, bottom: fitsBefore || fitsAfter ? 0 : 18 }}
        title={stage.log.majorityMeans(index)}
        data-majority={index}
      />
      <span className={styles.majorityWord} style={place}>
        {/* After the line, the label stands under entries that it does not describe. */}
        {!fitsBefore && fitsAfter && <Icon path="M18 10H2M8 4l-6 6 6 6" size={14} />}
        {view.width > LABEL_WIDTH.alone && views.logs.majority}
        {hasLink && <WhyNotCommitted frame={frame} index={index} commit={commit} />}
      </span>
    </>
  );
}

/** Beside the ring, which draws the progress towards a majority itself, the logs only offer the question. */
export function UncommittedHint({ frame, left }: { readonly frame: Frame; readonly left: number }): ReactNode {
  const { index, commit, canAsk } = useMajority(frame);
  if (!canAsk) return null;
  return (
    <span className={styles.majorityWord} style={{ left }}>
      <WhyNotCommitted frame={frame} index={index} commit={commit} />
    </span>
  );
}

/** Returns the last index on a majority, the highest commit index, and whether the user can ask why they differ. */
function useMajority(frame: Frame): { readonly index: Index; readonly commit: Index; readonly canAsk: boolean } {
  const isPaused = useSessionState((state) => !state.playing);
  const isAsking = useIsAsking();
  const hasKnownRules = useHasKnownRules();
  const index = majorityStable(frame.nodes, configurationOf(frame));
  const commit = Math.max(...frame.nodes.map((node) => node.commit));
  return { index, commit, canAsk: commit < index && isPaused && !isAsking && hasKnownRules };
}

function WhyNotCommitted({ frame, index, commit }: { readonly frame: Frame; readonly index: number; readonly commit: number }) {
  const session = useSession();
  const { log } = useFirstPageText().stage;
  const holder = leaderOf(frame) ?? frame.nodes.find((node) => entryAt(node.log, commit + 1) !== undefined);
  const entry = holder === undefined ? undefined : entryAt(holder.log, commit + 1);
  if (holder === undefined || entry === undefined) return null;
  return (
    <TextButton
      className={styles.whyNot}
      data-low=""
      data-needs-page=""
      title={log.whyNotTitle(index, commit)}
      onClick={() => {
        const asked = { node: holder.id, term: entry.term, index: entry.index };
        session.select({ type: 'entry', ...asked });
        askWhyNot(session, { type: 'not-committed', ...asked });
      }}
    >
      {log.whyNot}
    </TextButton>
  );
}
