/** The timeline's lanes as a few paths: one for each look, however long the run. */
import type { CallStatus, FrameNumber } from '#sim';
import { type Role, termColour } from '../frame/looks.ts';
import type { CallBar, FaultSpan, FaultType, Lanes, RolePiece } from './lanes.ts';
import { stackSpans } from './lanes.ts';
import type { TimelineScale } from './scale.ts';
import type { TapePiece } from './timeline.ts';

/** All that look the same, as one path; heights are rows of ROW units. */
export interface LanePath<K extends string> {
  readonly look: K;
  readonly d: string;
  /** The colour of a running node's term. */
  readonly fill?: string | undefined;
  readonly opacity?: number | undefined;
}

/** Height of one row in the drawing's own units. */
export const ROW = 6;
/** Nodes that get a row each; more share one. */
export const ROLE_ROWS = 7;
export const FAULT_ROWS = 2;
export const CALL_ROWS = 2;

/** How high a role stands in its row: who leads or wants to is seen from afar. */
const HEIGHT: Record<Role, number> = {
  leader: 5,
  candidate: 5,
  'pre-candidate': 3,
  follower: 1.6,
  learner: 1.6,
  off: 0,
  down: 0.8,
  stopped: 0.8,
};

/** These roles are as high as another, and paler. */
const OPACITY: Partial<Record<Role, number>> = { candidate: 0.45, 'pre-candidate': 0.45, learner: 0.45 };

/** Pixels that a moment of importance is wide at least. */
const LEAST = 1.5;

interface Line {
  readonly width: number;
  /** The last frame that exists. */
  readonly head: FrameNumber;
  readonly scale: TimelineScale;
}

const round = (value: number): number => Math.round(value * 10) / 10;

function bar({ width, scale }: Line, from: FrameNumber, to: FrameNumber, row: number, height: number): string {
  const x = scale.positionOf(from) * width;
  const wide = Math.max(LEAST, scale.positionOf(to) * width - x);
  const y = row * ROW + (ROW - height) / 2;
  return `M${round(x)} ${round(y)}h${round(wide)}v${height}h${-round(wide)}Z`;
}

function byLook<K extends string>(bars: readonly LanePath<K>[]): readonly LanePath<K>[] {
  const all = new Map<string, LanePath<K>>();
  for (const each of bars) {
    const key = `${each.look} ${each.fill}`;
    all.set(key, { ...each, d: (all.get(key)?.d ?? '') + each.d });
  }
  return [...all.values()];
}

/** Colour is the term, and height is the role. Each node has a row; a larger cluster has one, which shows when some node leads. */
export function rolePaths(lanes: Lanes, tape: readonly TapePiece[], line: Line): readonly LanePath<Role>[] {
  const rows = lanes.roles.length > ROLE_ROWS ? [tape.map(foldedRole)] : lanes.roles;
  const bars = rows.flatMap((pieces, row) =>
    pieces.map(({ role, term, from }, i) => ({
      look: role,
      d: bar(line, from, pieces[i + 1]?.from ?? line.head, row, HEIGHT[role]),
      fill: role === 'down' || role === 'stopped' ? undefined : termColour(term),
      opacity: OPACITY[role],
    })),
  );
  return byLook(bars.filter(({ look }) => HEIGHT[look] > 0));
}

function foldedRole({ from, term, leader }: TapePiece): Omit<RolePiece, 'paused'> {
  return { from, term, role: leader === 0 ? 'follower' : 'leader' };
}

export function faultPaths(faults: readonly FaultSpan[], line: Line): readonly LanePath<FaultType>[] {
  const rows = stackSpans(faults, FAULT_ROWS);
  return byLook(faults.map((span, i) => ({ look: span.type, d: bar(line, span.from, span.to ?? line.head, rows[i] ?? 0, ROW - 1.5) })));
}

/** How far the bar of an unknown result goes on after the client gave up, as a part of the line: what it asked may still take effect. */
const OPEN_END = 1 / 40;

/** From question to answer. A question that waits goes on to the head; one without an answer stays open at its end. */
export function callPaths(calls: readonly CallBar[], line: Line): readonly LanePath<CallStatus>[] {
  const rows = stackSpans(calls, CALL_ROWS);
  return byLook(
    calls.map(({ from, to = line.head, status }, i) => {
      const until = status === 'unknown' ? line.scale.frameAt(line.scale.positionOf(to) + OPEN_END) : to;
      return { look: status, d: bar(line, from, until, rows[i] ?? 0, ROW - 2) };
    }),
  );
}
