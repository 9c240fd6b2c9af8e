/** Checks the amber arrow against the description of the step. */
import type { NodeId } from '#raft';
import type { Session } from '#session';
import { sidesOf } from '#view/network';
import { marksOf } from '#view/step';
import { stageScene } from '../../state/stage-scene.ts';
import { describeStep } from '../../state/steps/step.ts';

/** Where nodes are drawn, one arrow must join the sender and the receiver of the cause that the scene allows, unless a wall is between. */
export function causeFaults(session: Session): string[] {
  const { isAsking, hidden } = stageScene.get(session);
  const nodes = [...document.querySelectorAll<SVGGElement>('[data-part="ring"] [data-mark="node"]')];
  const { marks, frame } = describeStep(session, session.store.getState().cursor);
  const sides = sidesOf(frame.nodes.length, frame.links);
  const allowed = marksOf(marks, 'cause')
    .filter(({ flight: { message } }) => sides.some((side) => side.includes(message.from) && side.includes(message.to)))
    .filter(({ revealsAnswer }) => !(isAsking && revealsAnswer))
    .filter(({ concepts = [] }) => !concepts.some((concept) => hidden.includes(concept)));
  const expected = nodes.length === 0 ? [] : allowed.map(({ flight: { message } }) => `from ${message.from} to ${message.to}`);
  const drawn = [...document.querySelectorAll('[data-cause-arrow]')].map((arrow) => {
    const [shaft, head] = arrow.querySelectorAll('path');
    // The head begins at its tip.
    const tip = pointOn(head, 0);
    return `from ${nearestNode(nodes, pointOn(shaft, 0))} to ${nearestNode(nodes, tip)}`;
  });
  const inWords = (arrows: readonly string[]): string => arrows.join(' and ') || 'absent';
  return inWords(drawn) === inWords(expected) ? [] : [`the arrow of the cause is ${inWords(drawn)}, but should be ${inWords(expected)}`];
}

function pointOn(path: SVGPathElement, length: number): DOMPoint {
  return path.getPointAtLength(length).matrixTransform(path.getScreenCTM());
}

function nearestNode(nodes: readonly SVGGElement[], point: DOMPoint): NodeId {
  const distances = nodes.map((node) => {
    // A node's box includes its words, so its halo is measured instead.
    const { x, y, width, height } = node.firstElementChild.getBoundingClientRect();
    return Math.hypot(x + width / 2 - point.x, y + height / 2 - point.y) - width / 2;
  });
  return Number(nodes[distances.indexOf(Math.min(...distances))]?.dataset.node);
}
