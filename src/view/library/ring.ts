/** A scenario at a glance: its nodes in a ring, and what happens to them. */

import type { Role } from '../frame/looks.ts';

/** The nodes at one step of a run, in the order of `ringOf`, which puts the smaller side of a partition in the middle. */
export interface RingMoment {
  readonly nodes: readonly { readonly role: Role; readonly term: number }[];
  readonly apart: number;
}

interface RingOf {
  readonly nodes: number;
  readonly joining: number;
  /** Nodes on the smaller side of a partition; 0 = none. */
  readonly apart: number;
  readonly crashes: boolean;
}

export interface RingNode {
  readonly x: number;
  readonly y: number;
  readonly role: 'leader' | 'follower' | 'down' | 'joining';
}

/** The middle is at 0, 0; the ring has a radius of 1. */
export interface Ring {
  readonly nodes: readonly RingNode[];
  /** Of a node. */
  readonly radius: number;
  /** Between both sides of a partition: from, to. */
  readonly wall: readonly [x1: number, y1: number, x2: number, y2: number] | undefined;
}

/** How far the nodes beyond a partition stand off, and half the length of the line between. */
const OFF = 0.38;
const WALL = 1.35;
/** Up to so many nodes, they have that radius. */
const RADII = [
  [5, 0.28],
  [9, 0.23],
] as const;
const DOT = 0.11;
/** Nodes that join stand beside the ring, one below the other. */
const BESIDE = { x: 1.75, y: -0.75, below: 0.85 };

export function ringOf({ nodes: count, joining, apart, crashes }: RingOf): Ring {
  const turn = (i: number) => (2 * Math.PI * i) / count;
  const first = Math.ceil((count - apart) / 2);
  const isApart = (i: number) => i >= first && i < first + apart;
  // Where the smaller side stands, seen from the middle.
  const away = turn(first + (apart - 1) / 2);
  const [dx, dy] = [Math.sin(away), -Math.cos(away)];
  const nodes = Array.from({ length: count }, (_, i): RingNode => {
    const off = isApart(i) ? OFF : 0;
    const role = i === 0 ? 'leader' : crashes && i === 1 ? 'down' : 'follower';
    return { x: Math.sin(turn(i)) + off * dx, y: -Math.cos(turn(i)) + off * dy, role };
  });
  const along = (side: boolean) => nodes.flatMap(({ x, y }, i) => (isApart(i) === side ? x * dx + y * dy : []));
  const middle = (Math.max(...along(false)) + Math.min(...along(true))) / 2;
  const [x, y] = [middle * dx, middle * dy];
  const newcomers = Array.from({ length: joining }, (_, i): RingNode => ({ x: BESIDE.x, y: BESIDE.y + i * BESIDE.below, role: 'joining' }));
  return {
    nodes: [...nodes, ...newcomers],
    radius: RADII.find(([most]) => count <= most)?.[1] ?? DOT,
    wall: apart === 0 ? undefined : [x - WALL * dy, y + WALL * dx, x + WALL * dy, y - WALL * dx],
  };
}
