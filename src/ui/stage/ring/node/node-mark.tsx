/** One node on the stage: shape, id, term, timer, and the words beside it. A button: arrows walk, Enter selects. */

import type { KeyboardEvent } from 'react';
import { memo } from 'react';
import { lastIndexOf } from '#sim';
import { troubleWord } from '#view/inspector';
import type { Detail, Point } from '#view/stage';
import { labelSizes, NODE_SIZE, tallyText } from '#view/stage';
import { walkDirection } from '../../../controls/pointed-mark.ts';
import { useSetup, useText } from '../../../session-context.tsx';
import { useStageScene } from '../../../state/stage-scene.ts';
import type { NodeLabels } from '../labels/fill-places.ts';
import { NodeFace } from './node-face.tsx';
import styles from './node-mark.module.css';
import type { NodeModel } from './node-model.ts';
import { roleName } from './node-model.ts';
import { Badge, NodeNote } from './node-note.tsx';
import { NodeShape } from './node-shape.tsx';
import { NodeTimer } from './node-timer.tsx';
import { termStyle } from './term-style.ts';

interface NodeMarkProps extends NodeModel {
  readonly place: Point;
  readonly detail: Detail;
  readonly labels: NodeLabels | undefined;
  /** Given if the note names the message that has caused the step. */
  readonly onSelectCause: (() => void) | undefined;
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

export const NodeMark = memo(function NodeMark(props: NodeMarkProps) {
  const { node, role, place, detail, labels, news, selected, standing, onSelect, onSelectTerm, onWalk } = props;
  const press = (event: KeyboardEvent) => {
    const step = walkDirection(event);
    if (step !== undefined) onWalk(node.id, step);
    else if (event.key === 'Enter') onSelect(node.id);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const { outlined, guess, hidden } = useStageScene();
  const size = NODE_SIZE[detail];
  const sizes = labelSizes(detail);
  // In rows, the badge stands beside the shape.
  const hasBadge = labels?.badge !== undefined && labels.badge.y > size.radius;
  return (
    // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
    <g
      className={styles.node}
      style={termStyle(node.term)}
      transform={`translate(${place.x.toFixed(1)} ${place.y.toFixed(1)})`}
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
        <NodeFace
          node={node}
          detail={detail}
          role={role}
          termBefore={news.termBefore}
          hidesTerm={hidden.includes('terms')}
          onTerm={selected ? onSelectTerm : undefined}
        />
      )}
      {labels?.badge && <Badge badge={labels.badge} role={role} isStale={standing === 'stale'} sizes={sizes} />}
      {labels && <NodeNote node={node} items={labels.note} sizes={sizes} onSelectCause={props.onSelectCause} />}
    </g>
  );
});

/** All that the picture says, in words. */
function useNodeName(model: NodeModel): string {
  const { node, count, news, standing } = model;
  const text = useText();
  const { screen, stage } = text;
  const setup = useSetup();
  const word = roleName(text, setup, model);
  const trouble = troubleWord(text, node, setup);
  const { id, term, log, commit, vote } = node;
  const parts = [
    setup.logs && !setup.logs.hasIndexes
      ? `${word}, ${screen.term(term)}`
      : screen.stage.nodeName(id, word, term, lastIndexOf(log), commit, vote),
  ];
  if (count !== undefined) parts.push(tallyText(count, text));
  if (news.termBefore !== undefined) parts.push(stage.node.learnedName(news.termBefore, node.term));
  if (news.drew !== undefined) parts.push(stage.node.drew(news.drew));
  if (standing !== undefined) parts.push(stage.leader[standing]);
  if (trouble !== undefined) parts.push(trouble);
  return parts.join(', ');
}
