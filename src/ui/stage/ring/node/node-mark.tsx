/** One node on the stage: shape, id, term, timer, and the words beside it. A button: arrows walk, Enter selects. */

import type { KeyboardEvent, ReactNode } from 'react';
import { memo } from 'react';
import { lastIndexOf } from '#sim';
import { troubleWord } from '#view/inspector';
import type { Detail, NodeWordsPlace, Point } from '#view/stage';
import { labelSizes, NODE_SIZE, tallyText } from '#view/stage';
import { wasPointedAt } from '../../../controls/pointed-mark.ts';
import { useSetup, useText } from '../../../session-context.tsx';
import { useStageScene } from '../../../state/stage-scene.ts';
import type { FixedLabels } from '../labels/fill-places.ts';
import { NodeFace } from './node-face.tsx';
import type { NodeModel } from './node-lines.ts';
import { roleWords } from './node-lines.ts';
import styles from './node-mark.module.css';
import { Badge, NodeNote } from './node-note.tsx';
import { NodeShape } from './node-shape.tsx';
import { NodeTimer, TimerFigure } from './node-timer.tsx';
import { NodeWords } from './node-words.tsx';
import { termStyle } from './term-style.ts';

interface NodeMarkProps extends NodeModel {
  readonly place: Point;
  readonly detail: Detail;
  /** The badge and the note of a node whose labels have fixed places. Other nodes have `words`. */
  readonly fixed: FixedLabels | undefined;
  /** Given if the note names the message that has caused the step. */
  readonly onSelectCause: (() => void) | undefined;
  readonly words: NodeWordsPlace | undefined;
  /** In rows, the tally stands apart from the words. */
  readonly tally: NodeWordsPlace | undefined;
  /** Where the timer's figure is, relative to the node. */
  readonly figure: Point | undefined;
  readonly selected: boolean;
  /** It belongs to what is selected. */
  readonly lit: boolean;
  readonly picked: boolean;
  readonly violating: boolean;
  /** The sentence is about this node. */
  readonly acting: boolean;
  readonly tabStop: boolean;
  readonly onSelect: (id: number) => void;
  readonly onSelectTerm: (term: number) => void;
  readonly onWalk: (id: number, step: number) => void;
}

const WALK: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export const NodeMark = memo(function NodeMark(props: NodeMarkProps) {
  const { node, role, place, detail, fixed, news, selected, standing, onSelect, onSelectTerm, onWalk } = props;
  const press = (event: KeyboardEvent) => {
    const step = wasPointedAt(event.currentTarget) ? undefined : WALK[event.key];
    if (step !== undefined && !event.shiftKey && !event.ctrlKey) onWalk(node.id, step);
    else if (event.key === 'Enter') onSelect(node.id);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const { outlined, guess } = useStageScene();
  const size = NODE_SIZE[detail];
  const hasBadge = fixed !== undefined && labelSizes(detail).badge !== undefined;
  return (
    // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
    <g
      className={styles.node}
      style={{ ...termStyle(node.term), transform: `translate(${place.x.toFixed(1)}px, ${place.y.toFixed(1)}px)` }}
      role="button"
      tabIndex={props.tabStop ? 0 : -1}
      aria-label={useNodeName(props)}
      aria-pressed={selected}
      data-node={node.id}
      data-mark="node"
      data-point={outlined.includes(node.id) ? '' : undefined}
      data-guess={guess === node.id ? '' : undefined}
      data-role={role}
      data-detail={detail}
      data-selected={selected}
      data-lit={props.lit}
      data-acting={props.acting}
      data-stale={standing === 'stale'}
      data-violating={props.violating}
      data-picked={props.picked}
      onClick={() => onSelect(node.id)}
      onKeyDown={press}
    >
      <circle className={styles.halo} r={size.halo} data-mark={props.acting ? 'halo' : undefined} />
      <NodeShape role={role} radius={size.radius} paused={node.paused} stale={standing === 'stale'} hasBadge={hasBadge} />
      {detail !== 'dot' && detail !== 'tiny' && <NodeTimer node={node} detail={detail} role={role} place={place} hasBadge={hasBadge} />}
      {detail !== 'dot' && (
        <NodeFace node={node} detail={detail} role={role} termBefore={news.termBefore} onTerm={selected ? onSelectTerm : undefined} />
      )}
      <NodeLabels {...props} />
    </g>
  );
});

function NodeLabels({ node, role, detail, standing, majority, fixed, words, tally, figure, onSelectCause }: NodeMarkProps): ReactNode {
  const sizes = labelSizes(detail);
  return (
    <>
      {fixed !== undefined && <Badge text={fixed.badge} role={role} isStale={standing === 'stale'} sizes={sizes} />}
      {fixed !== undefined && <NodeNote node={node} items={fixed.note} sizes={sizes} onSelectCause={onSelectCause} />}
      {words !== undefined && <NodeWords node={node} role={role} counts={majority?.of} place={words} />}
      {tally !== undefined && <NodeWords node={node} role={role} counts={majority?.of} place={tally} />}
      {figure !== undefined && <TimerFigure node={node} at={figure} />}
    </>
  );
}

/** All that the picture says, in words. */
function useNodeName(model: NodeModel): string {
  const { node, majority, news, standing } = model;
  const text = useText();
  const { screen, stage } = text;
  const setup = useSetup();
  const word = roleWords(text, setup, model).name;
  const trouble = troubleWord(text, node, setup);
  const { id, term, log, commit, vote } = node;
  const parts = [
    setup.logs && !setup.logs.hasIndexes
      ? `${word}, ${screen.term(term)}`
      : screen.stage.nodeName(id, word, term, lastIndexOf(log), commit, vote),
  ];
  if (majority !== undefined) parts.push(tallyText(majority, text));
  if (news.termBefore !== undefined) parts.push(stage.node.learnedName(news.termBefore, node.term));
  if (news.drew !== undefined) parts.push(stage.node.drew(news.drew));
  if (standing !== undefined) parts.push(stage.leader[standing]);
  if (trouble !== undefined) parts.push(trouble);
  return parts.join(', ');
}
