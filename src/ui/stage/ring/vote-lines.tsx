/**
 * Draws a dotted line from each voter to its candidate, with the mark of a disk once the vote is durable. The lines are shown for the
 * votes of the message or the term that is selected.
 */
import type { VoteLine } from '#view/frame';
import type { Point, StageLayout } from '#view/stage';
import { laneOf } from '#view/stage';
import { useText } from '../../session-context.tsx';
import type { FrameLabels } from './labels/use-frame-labels.ts';
import styles from './vote-lines.module.css';

export function VoteLines({ votes, layout }: { readonly votes: FrameLabels['votes']; readonly layout: StageLayout }) {
  return votes.map(({ line, mark }) => <Line key={line.from} line={line} at={mark} layout={layout} />);
}

function Line({ line, at, layout }: { readonly line: VoteLine; readonly at: Point | undefined; readonly layout: StageLayout }) {
  const name = useText().stage.vote(line.from, line.to, line.durable);
  const { from, to } = laneOf(layout, line.from, line.to);
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a part of a picture is not interactive.
    <g className={styles.vote} data-durable={line.durable} role="img" aria-label={name} data-tip={name}>
      <path className={styles.line} d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
      {at && (
        <path
          className={styles.disk}
          transform={`translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`}
          d="M-6-5v10c0 1.7 2.7 3 6 3s6-1.3 6-3v-10M-6-5c0-1.7 2.7-3 6-3s6 1.3 6 3-2.7 3-6 3-6-1.3-6-3Z"
        />
      )}
    </g>
  );
}
