/** The text on a node: its number, its term, and the letter of its role. */
import type { MouseEvent } from 'react';
import type { NodeView } from '#sim';
import type { Role } from '#view/frame';
import { termLook } from '#view/frame';
import type { Detail } from '#view/stage';
import { NODE_SIZE } from '#view/stage';
import { useFirstPageText } from '../../session-context.tsx';
import styles from './node-mark.module.css';

/** Vertical positions of the number and the term chip, the chip's height, the width of one of its characters, and how many fit. */
const FACE = {
  full: { number: -9, term: 13, height: 17, character: 8.6, characters: 6 },
  medium: { number: -8, term: 10, height: 15, character: 7.3, characters: 4 },
  small: { number: -0.5, term: 15, height: 13, character: 7.3, characters: 3 },
  tiny: { number: 0, term: 9.5, height: 4, character: 0, characters: 0 },
} as const;

interface NodeFaceProps {
  readonly node: NodeView;
  readonly detail: Exclude<Detail, 'dot'>;
  readonly role: Role;
  /** The node's term before this event, if the event changed it. */
  readonly termBefore: number | undefined;
  /** Selects the term. Undefined unless the node is selected. */
  readonly onTerm: ((term: number) => void) | undefined;
}

export function NodeFace({ node, detail, role, termBefore, onTerm }: NodeFaceProps) {
  const { stage } = useFirstPageText();
  const face = FACE[detail];
  const { radius } = NODE_SIZE[detail];
  const isLarge = detail === 'full' || detail === 'medium';
  // The centre of a triangle is lower than that of the other shapes.
  const shift = role === 'learner' && isLarge ? radius * 0.18 : 0;
  const labels = [...(termBefore === undefined ? [] : [stage.node.learned(termBefore, node.term)]), `t${node.term}`, `${node.term}`];
  const term = labels.find((label) => label.length <= face.characters);
  const width = term === undefined ? 12 : 6 + term.length * face.character;
  const { slot, striped } = termLook(node.term);
  const selectTerm = (event: MouseEvent) => {
    if (onTerm === undefined) return;
    event.stopPropagation();
    onTerm(node.term);
  };
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keyboard selects a term in the node's details. */}
      <g transform={`translate(0 ${shift + face.term})`} data-mark="term" onClick={selectTerm}>
        <rect
          className={styles.term}
          x={-width / 2}
          y={-face.height / 2}
          width={width}
          height={face.height}
          rx={Math.min(4, face.height / 2)}
          style={{ fill: `var(--term-${slot})` }}
          data-striped={striped}
          data-learned={termBefore !== undefined}
        />
        {term !== undefined && (
          <text className={styles.termText} dy="0.35em" style={{ fill: `var(--term-${slot}-ink)` }}>
            {term}
          </text>
        )}
      </g>
      <text className={styles.id} y={shift + face.number} dy="0.35em">
        {node.id}
      </text>
      {isLarge && <RoleLetter role={role} radius={radius} />}
    </>
  );
}

const LETTER_RADIUS = 8;

/** F, C, P, L or N: repeats the role for users who cannot tell shapes or colours apart. It leaves the end of the timer free. */
function RoleLetter({ role, radius }: { readonly role: Role; readonly radius: number }) {
  const { roleLetter } = useFirstPageText().stage;
  return (
    <g transform={`translate(${(radius * 0.95).toFixed(1)} ${(-radius * 0.55).toFixed(1)})`}>
      <circle className={styles.letterGround} r={LETTER_RADIUS} />
      <text className={styles.letter} dy="0.36em">
        {roleLetter[role]}
      </text>
    </g>
  );
}
