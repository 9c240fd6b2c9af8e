/** The command behind the page's Isolate button and a scenario file's `isolate` step. */
import type { NodeId } from '#raft';
import type { Command } from '../command.ts';
import type { Frame } from '../frame.ts';

type Direction = readonly [from: NodeId, to: NodeId];

export function cutDirections({ links }: Frame): readonly Direction[] {
  return links.filter((link) => link.cut).map((link) => [link.from, link.to]);
}

/** Cuts all links of a node, and keeps earlier cuts. Returns undefined if the node is already isolated. */
export function isolateCommand(frame: Frame, id: NodeId): Command | undefined {
  const before = cutDirections(frame);
  const alreadyCut = new Set(before.map(String));
  const others = frame.nodes.map((node) => node.id).filter((other) => other !== id);
  const directions = others.flatMap((other) => [[id, other] as const, [other, id] as const]);
  const open = directions.filter((direction) => !alreadyCut.has(String(direction)));
  if (open.length === 0) return undefined;
  return before.length === 0 ? { type: 'partition', groups: [[id], others] } : { type: 'topology', cut: [...before, ...open] };
}
