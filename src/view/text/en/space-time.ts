/** English: the space-time diagram. */
import type { NodeId } from '#raft';
import type { FrameNumber, VirtualTime } from '#sim';
import type { CauseKind } from '../../frame/causality.ts';
import type { AxisMode } from '../../space-time/axis.ts';

const ms = (micros: VirtualTime): string =>
  micros < 10_000_000 ? `${Math.round(micros / 1_000)} ms` : `${Math.round(micros / 100_000) / 10} s`;
const steps = (count: number): string => (count === 1 ? '1 event' : `${count} events`);
const messages = (count: number): string => (count === 1 ? '1 message' : `${count} messages`);

export const SPACE_TIME_EN = {
  label: 'Space-time diagram',
  events: 'Events by time and node',
  hint: 'Arrow keys move along a lane and along messages; Enter goes to an event; Shift+Enter compares with it.',
  legend: {
    dots: {
      election: 'starts an election',
      leader: 'becomes the leader',
      append: 'appends entries',
      flush: 'completes a disk write',
      commit: 'commits',
      apply: 'applies entries',
      deliver: 'handles a message or a timer',
      client: 'gets a client’s request',
      crash: 'crashes',
      restart: 'starts',
      freeze: 'is paused',
      act: 'a command to the network',
    },
  },
  view: 'View',
  axis: {
    elide: 'Time, without idle periods',
    time: 'Time',
    order: 'Order of events',
  } satisfies Record<AxisMode, string>,
  axisShort: { elide: 'Skip idle time', time: 'Time', order: 'Order' } satisfies Record<AxisMode, string>,
  axisTitle: 'Time axis',
  heartbeats: 'Heartbeats',
  turn: { down: 'Rotate: time runs to the right', right: 'Rotate: time runs down' },
  closer: 'Zoom in',
  wider: 'Zoom out',
  follow: 'Follow the playhead',
  list: 'List view',
  diagram: 'Diagram view',
  saveTitle: 'Save this diagram',
  save: 'Save',
  svg: 'SVG image',
  mermaid: 'Mermaid text',
  gap: (micros: VirtualTime, heartbeats: number) =>
    `… ${ms(micros)}${heartbeats === 0 ? '' : heartbeats === 1 ? ', 1 heartbeat' : `, ${heartbeats} heartbeats`}`,
  tick: ms,
  lane: (node: NodeId, role: string, term: string) => `Lane of node ${node}, ${role}, ${term}`,
  folded: (count: number) => `${count} more`,
  foldedNodes: (nodes: readonly NodeId[]) => `Nodes ${nodes.join(', ')} share this lane`,
  dot: (step: FrameNumber, sentence: string) => `Step ${step}: ${sentence}`,
  message: (type: string, from: NodeId, to: NodeId, fate: string) => `Message: ${type} from node ${from} to node ${to}${fate}`,
  fate: {
    arrived: (step: FrameNumber) => `, arrives in step ${step}`,
    lost: ', lost',
    open: ', in flight',
    several: (count: number) => `, and ${count - 1} more like it`,
  },
  rest: 'Hover over an event to highlight its causes (filled) and effects (outlined).',
  cone: (past: number, future: number) => `${steps(past)} happened before it; it happened before ${steps(future)}.`,
  goTo: 'Go to this event',
  compare: 'Compare with …',
  comparing: (step: FrameNumber) => `Select an event to compare with step ${step}.`,
  stopComparing: 'Stop comparing',
  before: (a: FrameNumber, b: FrameNumber, path: string) => `Yes: step ${a} happens before step ${b}, ${path}.`,
  concurrent: (a: FrameNumber, b: FrameNumber) => `No: steps ${a} and ${b} are concurrent. Neither could have influenced the other.`,
  path: (count: number) => (count === 0 ? 'on the same node' : `through ${messages(count)}`),
  pathSteps: 'Path between the two events',
  cause: {
    machine: 'same node',
    message: 'a message',
    act: 'a command',
    flush: 'a completed disk write',
    call: 'a client request',
    transport: 'a transport report',
  } satisfies Record<CauseKind, string>,
  comesFrom: (step: FrameNumber, kind: string) => `from step ${step}, ${kind}`,
  mermaidNote: (step: FrameNumber, sentence: string) => `${step}: ${sentence}`,
  participant: (node: NodeId) => `Node ${node}`,
  fileName: (from: FrameNumber, to: FrameNumber) => `space-time-${from}-${to}`,
};
