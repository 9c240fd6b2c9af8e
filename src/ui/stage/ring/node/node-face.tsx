/** The text on a node: its number and its term. */
import type { MouseEvent } from 'react';
import type { NodeView } from '#sim';
import { faceName, type Role } from '#view/frame';
import type { Detail } from '#view/stage';
import { NODE_SIZE } from '#view/stage';
import { useSetup, useText } from '../../../session-context.tsx';
import { FACE, fitsOnFace } from './face-sizes.ts';
import styles from './node-mark.module.css';
import { isTermUnknown } from './node-model.ts';

interface NodeFaceProps {
  readonly node: NodeView;
  readonly detail: Exclude<Detail, 'dot'>;
  readonly role: Role;
  /** The node's term before this event, if the event changed it. */
  readonly termBefore: number | undefined;
  /** A lesson hides terms, so the number stands in the centre. */
  readonly hidesTerm: boolean;
  /** Selects the term. Undefined unless the node is selected. */
  readonly onTerm: ((term: number) => void) | undefined;
}

export function NodeFace({ node, detail, role, termBefore, hidesTerm, onTerm }: NodeFaceProps) {
  const { screen, stage } = useText();
  const setup = useSetup();
  const face = FACE[detail];
  const { radius } = NODE_SIZE[detail];
  const isLarge = detail === 'full' || detail === 'medium';
  // The centre of a triangle is lower than that of the other shapes.
  const shift = role === 'learner' && isLarge ? radius * 0.18 : 0;
  const labels = [
    ...(termBefore === undefined ? [] : [stage.node.learned(termBefore, node.term)]),
    screen.term(node.term),
    `t${node.term}`,
    `${node.term}`,
  ];
  const term = labels.find((label) => fitsOnFace(label, detail, role));
  const selectTerm = (event: MouseEvent) => {
    if (onTerm === undefined) return;
    event.stopPropagation();
    onTerm(node.term);
  };
  return (
    <>
      {term !== undefined && !isTermUnknown(node, role) && (
        // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard selects a term in the node's details.
        <g transform={`translate(0 ${shift + face.term})`} data-mark="term" onClick={selectTerm}>
          <text className={styles.termText} dy="0.35em" data-learned={termBefore !== undefined}>
            {term}
          </text>
        </g>
      )}
      <text className={styles.id} y={shift + (hidesTerm ? 0 : face.number)} dy="0.35em">
        {faceName(setup, node.id)}
      </text>
    </>
  );
}
