/** Figure 4: each node stands on its role, and the last transition is marked. */
import type { ReactNode } from 'react';
import type { NodeView } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useRunIndex } from '#ui/kit/run.ts';
import { useFrame } from '#ui/session-context.tsx';
import { roleOf } from '#view/frame';
import { FIGURE_WORDS } from '../text/index.ts';
import { FIGURE_ROLES, type FigureRole, figureRole, lastTransition, TRANSITIONS, type Transition } from '../view/history.ts';
import { Arrow, Canvas, type Format, Label, NodeToken, type Point } from './drawing.tsx';
import styles from './figures.module.css';

type Box = readonly [x: number, y: number, width: number, height: number];

interface Layout {
  readonly height: number;
  readonly boxes: Readonly<Record<FigureRole, Box>>;
  readonly arrows: Readonly<Record<Transition, readonly [label: Point, ...points: Point[]]>>;
}

// biome-ignore format: one arrow per line.
const LAYOUTS: Readonly<Record<Format, Layout>> = {
  wide: {
    height: 280,
    boxes: { down: [6, 4, 204, 74], follower: [6, 114, 204, 100], candidate: [320, 114, 170, 100], leader: [590, 114, 144, 100] },
    arrows: {
      start: [[142, 95], [108, 80], [108, 110]],
      timeout: [[264, 122], [213, 146], [316, 146]],
      retry: [[405, 52], [370, 111], [370, 76], [440, 76], [440, 110]],
      win: [[539, 140], [493, 164], [586, 164]],
      concede: [[266, 204], [317, 180], [214, 180]],
      stepDown: [[694, 238], [662, 217], [662, 258], [108, 258], [108, 218]],
    },
  },
  narrow: {
    height: 330,
    boxes: { down: [276, 4, 82, 76], follower: [24, 4, 204, 76], candidate: [64, 126, 204, 76], leader: [64, 248, 204, 76] },
    arrows: {
      start: [[252, 28], [274, 44], [232, 44]],
      timeout: [[104, 102], [144, 83], [144, 122]],
      retry: [[326, 164], [271, 146], [292, 146], [292, 182], [272, 182]],
      win: [[208, 224], [166, 205], [166, 244]],
      concede: [[240, 103], [190, 123], [190, 84]],
      stepDown: [[68, 224], [61, 286], [38, 286], [38, 84]],
    },
  },
};

const TOKEN_WIDTH = 40;

export function RolesFigure(): ReactNode {
  const { figures, screen } = useWords(FIGURE_WORDS);
  const words = figures.roles;
  const { number, nodes } = useFrame();
  const last = lastTransition(useRunIndex().lanes, number);
  const description = screen.sentences([
    ...nodes.map((node) => words.describe(node.id, words.names[figureRole(roleOf(node))], node.term)),
    ...(last === undefined ? [] : [words.last(last.node, words.transitions[last.transition].replace('\n', ' '))]),
  ]);
  return (
    <Canvas description={description} height={(format) => LAYOUTS[format].height}>
      {(format) => (
        <>
          {FIGURE_ROLES.map((role) => (
            <RoleBox
              key={role}
              name={role}
              box={LAYOUTS[format].boxes[role]}
              nodes={nodes.filter((node) => figureRole(roleOf(node)) === role)}
              marked={last?.node}
            />
          ))}
          {TRANSITIONS.map((transition) => {
            const [label, ...points] = LAYOUTS[format].arrows[transition];
            const isMarked = transition === last?.transition;
            return (
              <g key={transition}>
                <Arrow points={points} isMarked={isMarked} />
                <Label at={label} kind={isMarked ? 'strong' : 'muted'}>
                  {words.transitions[transition]}
                </Label>
              </g>
            );
          })}
        </>
      )}
    </Canvas>
  );
}

interface RoleBoxProps {
  readonly name: FigureRole;
  readonly box: Box;
  readonly nodes: readonly NodeView[];
  readonly marked: number | undefined;
}

/** Nodes that do not fit are counted. The marked node is always drawn. */
function RoleBox({ name, box: [x, y, width, height], nodes, marked }: RoleBoxProps): ReactNode {
  const { names } = useWords(FIGURE_WORDS).figures.roles;
  const slots = Math.min(nodes.length, Math.floor(width / TOKEN_WIDTH));
  const shown =
    nodes.length === slots ? nodes : nodes.toSorted((a, b) => Number(b.id === marked) - Number(a.id === marked)).slice(0, slots - 1);
  const slotX = (slot: number): number => width / 2 + (slot - (slots - 1) / 2) * TOKEN_WIDTH;
  const tokenY = height / 2 + 4;
  return (
    <g transform={`translate(${x} ${y})`}>
      <rect className={styles.box} width={width} height={height} rx={10} data-down={name === 'down'} />
      <Label at={[width / 2, height / 6]} kind={name === 'down' ? 'muted' : 'heading'}>
        {names[name]}
      </Label>
      {shown.map((node, slot) => (
        <g key={node.id}>
          {node.id === marked && (
            <rect className={styles.box} data-marked x={slotX(slot) - 20} y={tokenY - 19} width={40} height={53} rx={8} />
          )}
          <NodeToken node={node} at={[slotX(slot), tokenY]} radius={14} />
          <Label at={[slotX(slot), tokenY + 24]}>{`t${node.term}`}</Label>
        </g>
      ))}
      {shown.length < slots && <Label at={[slotX(shown.length), tokenY]}>{`+${nodes.length - shown.length}`}</Label>}
    </g>
  );
}
