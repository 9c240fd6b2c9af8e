/** The inputs of one diagram, which all parts of the model read. */
import { type FrameNumber, type History, type NodeView, paceOf, roleOf } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import type { Summary } from '../../summary/facts.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import type { DiagramOptions, LaneState } from './diagram.ts';
import type { Traffic } from './traffic.ts';

export interface Context {
  readonly run: NarratedRun;
  readonly traffic: Traffic;
  readonly summary: Summary;
  readonly history: History;
  readonly text: Catalogue;
  readonly options: DiagramOptions;
  /** The last step of the diagram. Nothing may be read from a later frame. */
  readonly to: FrameNumber;
}

export function hasSlowDisk({ run }: Context, node: NodeView | undefined): boolean {
  return (node?.faults.flushLatency ?? 0) > paceOf(run.setup()).slowWrite;
}

export function hides({ options }: Context, concept: 'terms' | 'votes' | 'commits' | 'logs'): boolean {
  return options.hidden?.includes(concept) === true;
}

/** The letters of a command with its key and value, and of a line in etcd's terminal. */
const MAX_LETTERS = { command: 12, line: 18 } as const;

export function maxLetters({ options }: Context, kind: keyof typeof MAX_LETTERS): number {
  return options.hasWholeText ? Number.POSITIVE_INFINITY : MAX_LETTERS[kind];
}

export function stateOf(context: Context, node: NodeView): LaneState {
  return {
    role: node.hasExited ? 'stopped' : roleOf(node),
    term: hides(context, 'terms') ? 0 : node.term,
    isPaused: node.paused && node.health === 'up',
  };
}
