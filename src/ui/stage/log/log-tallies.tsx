/** The tallies under the logs. Their room is reserved, so that no row moves. */

import type { ReactNode } from 'react';
import { type Frame, leaderOf } from '#sim';
import { type RowPlan, TALLY } from '#view/stage';
import type { MarkOf } from '#view/step';
import { useText } from '../../session-context.tsx';
import { useStageScene } from '../../state/stage-scene.ts';
import { LargeTallies, widthOfLines, wordTallies } from '../tally/large-tallies.tsx';
import styles from './log-grid.module.css';
import type { GridPlace } from './row-marks.tsx';
import { WhyNotCommitted } from './why-not-committed.tsx';

/** The widths of the link "Why not committed?" and of its short form. */
const LINK = { long: 156, short: 26 };
/** Pixels left of the slots, in narrow logs and in wide ones. */
const MARGIN = { compact: 4, roomy: 18 };

interface TalliesProps {
  /** The most important one comes first. */
  readonly tallies: readonly MarkOf<'tally'>[];
  readonly frame: Frame;
  readonly grid: GridPlace;
  readonly playing: boolean;
}

/** In a partition, each tally stands in its node's band. */
export function Tallies({ plan, ...props }: TalliesProps & { readonly plan: RowPlan | undefined }): ReactNode {
  if (plan === undefined) return <BandTallies {...props} hasQuestion />;
  const asking = props.tallies.find(({ majority }) => majority.of === 'copies')?.node ?? leaderOf(props.frame)?.id ?? 1;
  return plan.tallies.map(({ nodes, top }) => (
    <div key={nodes[0]} className={styles.bandTallies} style={{ top }}>
      <BandTallies {...props} tallies={props.tallies.filter(({ node }) => nodes.includes(node))} hasQuestion={nodes.includes(asking)} />
    </div>
  ));
}

function BandTallies({ tallies, frame, grid, playing, hasQuestion }: TalliesProps & { readonly hasQuestion: boolean }): ReactNode {
  const text = useText();
  const isSlide = useStageScene().slide !== undefined;
  const { tallyLines, tallyScale: scale, tallyHeight: height, isCompact } = grid.geometry;
  const { width } = grid.view;
  const left = isCompact ? MARGIN.compact : MARGIN.roomy;
  const slotsWidth = tallies.length === 0 ? 0 : frame.nodes.length * TALLY.pitch + TALLY.outline + left;
  // The link gives way if the slots fit only without it.
  const hasLink = !isSlide && (slotsWidth + LINK.short <= width || slotsWidth > width);
  const room = { width: (width - left - (hasLink ? LINK.short : 0)) / scale, lines: tallyLines };
  const lines = wordTallies(tallies, frame, room, text);
  const counted = lines[0]?.mark.majority;
  // Beside the tally of a committed entry, the question would seem to be about that entry.
  const isCommitted = counted?.of === 'copies' && frame.nodes.some(({ commit }) => commit >= counted.index);
  const hasShortLink = lines.length > 0 && left + widthOfLines(lines.slice(0, 1)) * scale + LINK.long > width;
  return (
    <div className={styles.tallies} style={{ width, height }}>
      <LargeTallies {...{ lines, frame, width, height, left, scale }} />
      {hasQuestion && !playing && hasLink && !isCommitted && <WhyNotCommitted frame={frame} isShort={hasShortLink} />}
    </div>
  );
}
