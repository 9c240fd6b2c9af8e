/** Figure 5: the cluster's terms along time, above the term that each node knows. */
import type { ReactNode } from 'react';
import type { FrameNumber } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useRunIndex } from '#ui/kit/run.ts';
import { useFrame, useSession } from '#ui/session-context.tsx';
import { termLook } from '#view/frame';
import type { RolePiece } from '#view/timeline';
import { FIGURE_WORDS } from '../text/index.ts';
import { figureRole, PHASES, type TermPhase, termPhases } from '../view/history.ts';
import { Arrow, Canvas, Label, NodeToken, WIDTH } from './drawing.tsx';
import styles from './figures.module.css';

const MAX_TERMS = 8;
const LEFT = 40;
const LANES_TOP = 116;
const LANE_HEIGHT = 27;
/** The least widths of the labels: a sentence, a word with a number, and `t3`. */
const LABEL_WIDTH = { long: 96, word: 54, short: 20 };

interface Span {
  readonly x: number;
  readonly width: number;
}

/** Places pieces on the time axis. Each lasts until the next; those without a width are left out. */
type Place = <Piece extends { readonly from: FrameNumber }>(pieces: readonly Piece[]) => readonly (Piece & Span)[];

export function TermsFigure(): ReactNode {
  const { figures, screen } = useWords(FIGURE_WORDS);
  const words = figures.terms;
  const session = useSession();
  const { number, time, nodes } = useFrame();
  const { lanes } = useRunIndex();
  const phases = termPhases(lanes, number).filter(({ term }, _, all) => term > (all.at(-1)?.term ?? 0) - MAX_TERMS);
  const start = session.frame(phases[0]?.from ?? 0).time;
  const axisY = LANES_TOP + nodes.length * LANE_HEIGHT + 4;
  const sentences = phases.map(({ term, phase, leader }) => words.describe(term, leader ? words.leader(leader) : words.phases[phase]));
  return (
    <Canvas description={screen.sentences(sentences)} height={() => axisY + 24}>
      {(format) => {
        const right = WIDTH[format] - 12;
        const xOf = (frame: FrameNumber): number =>
          LEFT + (Math.max(0, session.frame(Math.min(frame, number)).time - start) / Math.max(1, time - start)) * (right - LEFT);
        const place: Place = (pieces) =>
          pieces
            .map((piece, i) => ({ ...piece, x: xOf(piece.from), width: xOf(pieces[i + 1]?.from ?? number) - xOf(piece.from) }))
            .filter(({ width }) => width > 0);
        return (
          <>
            <Phases phases={phases} place={place} />
            {nodes.map((node, i) => (
              <g key={node.id} transform={`translate(0 ${LANES_TOP + i * LANE_HEIGHT})`}>
                <NodeToken node={node} at={[20, 11]} radius={11} />
                <Lane pieces={lanes.roles[i] ?? []} place={place} />
              </g>
            ))}
            <Arrow
              points={[
                [LEFT, axisY],
                [right, axisY],
              ]}
              isMarked={false}
            />
            <Label at={[LEFT, axisY + 14]} anchor="start" kind="muted">
              {words.time(Math.round(start / 1_000))}
            </Label>
            <Label at={[right, axisY + 14]} anchor="end" kind="muted">
              {words.time(Math.round(time / 1_000))}
            </Label>
          </>
        );
      }}
    </Canvas>
  );
}

const LEGEND_X = { election: 24, leader: 116, none: 242 };

function Phases({ phases, place }: { readonly phases: readonly TermPhase[]; readonly place: Place }): ReactNode {
  const words = useWords(FIGURE_WORDS).figures.terms;
  return (
    <>
      {PHASES.map((phase) => (
        <g key={phase} transform={`translate(${LEGEND_X[phase] + 16} 8)`}>
          <rect className={styles.phase} data-phase={phase} width={14} height={14} />
          <Label at={[19, 7]} anchor="start" kind="muted">
            {words.phases[phase]}
          </Label>
        </g>
      ))}
      {place(phases).map(({ x, width, phase, leader }) => (
        <g key={x}>
          <rect className={styles.phase} data-phase={phase} x={x} y={58} width={width} height={44} />
          {leader !== 0 && width >= LABEL_WIDTH.short && (
            <Label at={[x + width / 2, 80]} kind="strong" fill="var(--role-leader-ink)">
              {width < LABEL_WIDTH.long ? `${leader}` : words.leader(leader)}
            </Label>
          )}
        </g>
      ))}
      {place(phases.filter(({ term }, i) => term !== phases[i - 1]?.term)).map(({ x, width, term }) => (
        <g key={x}>
          <path className={styles.boundary} d={`M${x} 34V108`} />
          {width >= LABEL_WIDTH.short && (
            <Label at={[x + width / 2, 44]} kind="heading">
              {width < LABEL_WIDTH.word ? `t${term}` : words.term(term)}
            </Label>
          )}
        </g>
      ))}
    </>
  );
}

function Lane({ pieces, place }: { readonly pieces: readonly RolePiece[]; readonly place: Place }): ReactNode {
  const { screen } = useWords(FIGURE_WORDS);
  const states = pieces.map(({ from, role, term }) => ({ from, term, isDown: figureRole(role) === 'down' }));
  const changes = states.filter(({ term, isDown }, i) => term !== states[i - 1]?.term || isDown !== states[i - 1]?.isDown);
  return place(changes).map(({ x, width, term, isDown }) => {
    const fill = isDown ? undefined : `color-mix(in srgb, var(--term-${termLook(term).slot}) 30%, var(--surface))`;
    return (
      <g key={x}>
        <rect className={styles.box} data-down={isDown} x={x} width={width} height={22} style={{ fill }} />
        {width >= LABEL_WIDTH[isDown ? 'word' : 'short'] && (
          <Label at={[x + width / 2, 11]}>{isDown ? screen.role.down : `t${term}`}</Label>
        )}
      </g>
    );
  });
}
