/** Finds what a step is about, and marks it. */

import type { Index, NodeId, Term } from '#raft';
import { entryAt, type Frame, leaderOf, nodeOf } from '#sim';
import { entryGlyph } from '../log/rows.ts';
import type { RunEvent } from './context.ts';
import type { Mark, MarkOf } from './mark.ts';
import { cell } from './mark.ts';
import { pointsAt, type Scene } from './run.ts';
import type { Subject, Topic } from './topic.ts';

const NOTHING: Subject = { nodes: [], entries: [], messages: [], requests: [], region: undefined };

export function subjectOf(event: RunEvent | undefined, topics: readonly Topic[]): Subject {
  if (event === undefined) return NOTHING;
  const { frame, after, command } = event;
  const messages = frame.event.type === 'deliver' ? [frame.event.flight.id] : command && 'message' in command ? [command.message] : [];
  const parts = topics.map(({ subject }) => subject?.(event)).reverse();
  return Object.assign({ ...NOTHING, nodes: after === undefined ? [] : [after.id], messages }, ...parts);
}

/** Returns undefined unless the scene points at nodes, entries or links. */
export function pointedSubject(scene: Scene | undefined, frame: Frame): Subject | undefined {
  const points = scene?.points?.filter((point) => typeof point === 'number' || (typeof point === 'object' && !('panel' in point))) ?? [];
  if (points.length === 0) return undefined;
  const entries = points.flatMap((point) => {
    if (typeof point !== 'object' || !('entry' in point)) return [];
    const holders = frame.nodes.filter(({ id, log }) =>
      point.at === undefined ? entryAt(log, point.entry) !== undefined : id === point.at,
    );
    return holders.map(({ id }) => ({ node: id, index: point.entry }));
  });
  return { ...NOTHING, nodes: points.filter((point) => typeof point === 'number'), entries };
}

/** The event's subject may answer the scene's question. What the author points at is shown regardless. */
export function subjectMarks({ nodes, entries }: Subject, scene: Scene | undefined, frame: Frame): readonly Mark[] {
  const common = { isTransient: true, revealsAnswer: scene?.points?.every((point) => typeof point === 'string') ?? true };
  // The last event of a scene about members may happen to append a no-op.
  const outlined = pointsAt(scene, 'members') && common.revealsAnswer ? entries.filter((entry) => !isNoOp(frame, entry)) : entries;
  return [...nodes.map((node): Mark => ({ ...common, ...haloMark(node) })), ...entryMarks(outlined, frame, common)];
}

function isNoOp({ nodes }: Frame, { node, index }: Subject['entries'][number]): boolean {
  const log = nodeOf(nodes, node)?.log;
  const entry = log && entryAt(log, index);
  return entry !== undefined && entryGlyph(entry) === 'empty';
}

export function haloMark(node: NodeId): Mark {
  return {
    shape: 'halo',
    node,
    describe: ({ marks }) => marks.halo(node),
    legend: ({ ring }) => [ring.legend.halo, ring.legend.haloMeans],
  };
}

/** Outlines entries. Where they conflict at an index, only the copies of the leader's entry, or else of the commonest, look like the subject. */
export function entryMarks(entries: Subject['entries'], frame: Frame, options?: Partial<MarkOf<'cell'>>): readonly Mark[] {
  const termAt = (node: NodeId, index: Index): Term | undefined => {
    const log = nodeOf(frame.nodes, node)?.log;
    return log && entryAt(log, index)?.term;
  };
  return entries.map(({ node, index }) => {
    const terms = entries.flatMap((each) => (each.index === index ? (termAt(each.node, index) ?? []) : []));
    const leaderTerm = termAt(leaderOf(frame)?.id ?? 0, index);
    const weight = (term: Term): number => (term === leaderTerm ? Infinity : terms.filter((each) => each === term).length);
    const rank = [...new Set(terms)].sort((a, b) => weight(b) - weight(a)).indexOf(termAt(node, index) ?? -1);
    if (rank <= 0) return cell(node, index, options);
    return cell(node, index, {
      ...options,
      tone: rank === 1 ? 'rival' : 'second-rival',
      describe: ({ marks }) => marks.rival(node, index),
      legend: ({ marks: { legend } }) => [legend.rival, legend.rivalMeans],
    });
  });
}
