/** The tallies of copies under the logs, each at its entry's column. Their room is reserved, so that no row moves. */

import type { ReactNode } from 'react';
import { entryAt, type Frame, leaderOf, nodeOf } from '#sim';
import { leadersOf } from '#view/frame';
import { cellText, TALLY_LINE } from '#view/log';
import { copyTallyLines, lineWidth, type RowPlan, TALLY } from '#view/stage';
import type { MarkOf } from '#view/step';
import { useText } from '../../session-context.tsx';
import { useStageScene } from '../../state/stage-scene.ts';
import { Tally } from '../ring/node/node-words.tsx';
import styles from './log-grid.module.css';
import { endOf, type GridPlace } from './row-marks.tsx';
import { WhyNotCommitted } from './why-not-committed.tsx';

/** The widths of the link "Why not committed?" and of its short form. */
const LINK = { long: 156, short: 26 };
const MARGIN = 4;
const COMMAND_LETTERS = 12;

interface CopyTalliesProps {
  readonly tallies: readonly MarkOf<'tally'>[];
  readonly frame: Frame;
  readonly grid: GridPlace;
  readonly playing: boolean;
}

export function hasRivalLeaders(frame: Frame): boolean {
  return leadersOf(frame).length > 1;
}

/** In a partition, each tally stands in its leader's band. */
export function Tallies({ plan, ...props }: CopyTalliesProps & { readonly plan: RowPlan | undefined }): ReactNode {
  if (plan === undefined) return <CopyTallies {...props} hasQuestion />;
  const asking = props.tallies[0]?.node ?? leaderOf(props.frame)?.id ?? 1;
  return plan.tallies.map(({ nodes, top }) => (
    <div key={nodes[0]} className={styles.bandTallies} style={{ top }}>
      <CopyTallies {...props} tallies={props.tallies.filter(({ node }) => nodes.includes(node))} hasQuestion={nodes.includes(asking)} />
    </div>
  ));
}

function CopyTallies({ tallies, frame, grid, playing, hasQuestion }: CopyTalliesProps & { readonly hasQuestion: boolean }): ReactNode {
  const text = useText();
  const isSlide = useStageScene().slide !== undefined;
  const { tallyLines, tallyScale: scale, tallyHeight: height } = grid.geometry;
  const { view } = grid;
  const dotsWidth = tallies.length === 0 ? 0 : frame.nodes.length * TALLY.pitch + 2 * MARGIN;
  // The link gives way if the dots fit only without it.
  const hasLink = !isSlide && (dotsWidth + LINK.short <= view.width || dotsWidth + MARGIN > view.width);
  const room = (view.width - (hasLink ? LINK.short : MARGIN)) / scale;
  const shown = tallies.slice(0, tallyLines);
  const lines = shown.flatMap((mark, position) => {
    const { node, majority } = mark;
    const log = nodeOf(frame.nodes, node)?.log;
    const entry = log && entryAt(log, majority.index);
    const command = entry?.type === 'EntryNormal' ? cellText(text, entry, COMMAND_LETTERS) : '';
    const count = { majority, entry: command || text.marks.entry(majority.index), leader: hasRivalLeaders(frame) ? node : undefined };
    const centre = ((endOf(grid, majority.index - 1) + endOf(grid, majority.index)) / 2 - view.left) / scale;
    return copyTallyLines(count, room - MARGIN, position === 0 ? tallyLines - shown.length + 1 : 1, text).map((rows) => {
      const width = lineWidth(rows);
      const dots = rows[0]?.bar ? TALLY.bar : (rows[0]?.dots.length ?? 0) * TALLY.pitch;
      return { mark, rows, width, left: Math.max(MARGIN, Math.min(centre - (dots || width) / 2, room - width)) };
    });
  });
  const [first] = lines;
  // Beside the tally of a committed entry, the question would seem to be about that entry.
  const isCommitted = first !== undefined && frame.nodes.some(({ commit }) => commit >= first.mark.majority.index);
  const hasShortLink = first !== undefined && (first.left + first.width) * scale + LINK.long > view.width;
  return (
    <div className={styles.tallies} style={{ width: view.width, height }}>
      {first !== undefined && (
        <svg width={view.width} height={height} role="img" aria-label={shown.map(({ describe }) => describe(text)).join('; ')}>
          {lines.map(({ mark, rows, left }, line) =>
            rows.map((row, position) => (
              <g
                key={`${mark.node} ${row.text}`}
                transform={`scale(${scale}) translate(${left + lineWidth(rows.slice(0, position))} ${(line + 0.5) * TALLY_LINE})`}
                data-tip={mark.describe(text)}
                data-copies-of={mark.majority.index}
              >
                <Tally row={row} counts="copies" />
              </g>
            )),
          )}
        </svg>
      )}
      {hasQuestion && !playing && hasLink && !isCommitted && <WhyNotCommitted frame={frame} isShort={hasShortLink} />}
    </div>
  );
}
