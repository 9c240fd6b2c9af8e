/** Marks the delivered message that a step is about. */

import type { EventKind, Flight } from '#sim';
import { messageKind, namedType } from '../frame/index.ts';
import type { Mark } from './mark.ts';
import { pointsAt, type Scene } from './run.ts';
import type { MarkContext } from './topic.ts';

/** The events that decide something. A scene that stops on any other delivery describes a state, which that message only completes. */
const DECISIVE: readonly EventKind[] = [
  'candidate',
  'vote',
  'refusal',
  'split-vote',
  'win',
  'step-down',
  'mismatch',
  'repair',
  'commit',
  'configuration',
  'installed',
  'read',
  'violation',
];

function isSubjectOf(scene: Scene, { message }: Flight, kind: EventKind | undefined): boolean {
  const points = scene.points ?? [];
  const pointsAtOtherNodes = points.some((point) => typeof point === 'number') && !points.includes(message.to);
  if (pointsAtOtherNodes || pointsAt(scene, 'values') || pointsAt(scene, 'client')) return false;
  const pointsAtEntry = points.some((point) => typeof point === 'object' && 'entry' in point);
  if (pointsAtEntry && messageKind(message.type) === 'vote') return false;
  return kind === 'append' ? pointsAt(scene, 'progress') : DECISIVE.some((each) => each === kind);
}

/** Returns no mark for a timeout, a disk write or a command, which are marked at their node. `kind` is that of the step's key event. */
export function causeMarks({ event, scene }: MarkContext, kind: EventKind | undefined): readonly Mark[] {
  const cause = event?.frame.event;
  if (cause?.type !== 'deliver' || (scene !== undefined && !isSubjectOf(scene, cause.flight, kind))) return [];
  const { message } = cause.flight;
  return [
    {
      shape: 'cause',
      node: message.to,
      flight: cause.flight,
      describe: ({ ring, messageName }) => ring.cause(messageName(namedType(message)), message.from, message.to),
      legend: ({ ring }) => [ring.legend.cause, ring.legend.causeMeans],
      isTransient: true,
      revealsAnswer: true,
    },
  ];
}
