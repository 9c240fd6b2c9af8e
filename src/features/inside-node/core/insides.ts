/**
 * Derives the substeps of a run's events from its frames, without changing the run. A substep is one part of an event inside a node. It
 * keeps for each node the state that the next event's substeps depend on.
 */

import type { Index, NodeId } from '#raft';
import { type ClusterSetup, type Frame, type FrameNumber, lastAtMost, stillTrue } from '#sim';
import { EMPTY_MEMORY, type ReaderMemory } from './memory.ts';
import { readEvent } from './read.ts';
import { type ReplacedLog, replacedAfter } from './replaced-log.ts';
import type { Substep } from './step.ts';

/** The state that is kept for a node after one of its events. */
interface RememberedState {
  readonly frame: FrameNumber;
  readonly memory: ReaderMemory;
  readonly replaced: ReplacedLog | undefined;
}

/**
 * The kept states of all nodes, up to the frame `last`. Extending an `Insides` appends to its lists, which the old and the new one share.
 */
export interface Insides {
  readonly setup: ClusterSetup;
  readonly last: Frame;
  readonly machines: ReadonlyMap<NodeId, readonly RememberedState[]>;
}

/**
 * Extends `known` up to frame `head`. If the setup has changed or the run has branched before `known.last`, reads the run from its start.
 */
export function extendInsides(
  known: Insides | undefined,
  setup: ClusterSetup,
  frameAt: (number: FrameNumber) => Frame,
  head: FrameNumber,
): Insides {
  const end = frameAt(head);
  const same = known?.setup === setup ? stillTrue(known, frameAt, end) : undefined;
  const from = same ?? { setup, last: frameAt(0), machines: new Map<NodeId, readonly RememberedState[]>() };
  if (from.last === end) return from;
  const machines = from.machines as Map<NodeId, RememberedState[]>;
  let { last } = from;
  for (let number = last.number + 1; number <= end.number; number++) {
    const frame = frameAt(number);
    const machine = machineOf(frame);
    const list = machines.get(machine) ?? [];
    if (machine > 0 && !isLocalRead(setup, frame)) list.push(remember(setup, last, frame, list.at(-1)));
    machines.set(machine, list);
    last = frame;
  }
  return { setup, last, machines };
}

function remember(setup: ClusterSetup, previous: Frame, frame: Frame, known: RememberedState | undefined): RememberedState {
  const machine = machineOf(frame);
  const before = known?.memory ?? EMPTY_MEMORY;
  const { memory, steps } = readEvent(setup, previous, frame, machine, before);
  const node = previous.nodes[machine - 1];
  const replaced = node && replacedAfter(known?.replaced, { node, written: before.written }, steps);
  return { frame: frame.number, memory, replaced };
}

/** A GET of raftexample has no call, and so no substep in which a client is answered. */
function localReadSteps({ facts }: Frame): readonly Substep[] {
  const call = facts.find((fact) => fact.type === 'LocalReadServed')?.call ?? 0;
  const kinds = call === 0 ? (['ask', 'read'] as const) : (['ask', 'read', 'answer'] as const);
  return kinds.map((kind) => ({ kind, facts: kind === 'read' ? facts : [], flights: [], from: 0, to: 0, call }));
}

/** Returns true if the event reads the store without the core, as every GET of raftexample does. */
function isLocalRead({ raftexample }: ClusterSetup, { event, facts }: Frame): boolean {
  if (facts.some(({ type }) => type === 'LocalReadServed')) return true;
  return (
    raftexample === true &&
    event.type === 'command' &&
    event.note === undefined &&
    event.command.type === 'request' &&
    event.command.op.type === 'get'
  );
}

/** Returns the substeps of a frame. There are none if its event happens outside the nodes. */
export function substepsIn(insides: Insides, previous: Frame, frame: Frame): readonly Substep[] {
  const machine = machineOf(frame);
  if (isLocalRead(insides.setup, frame)) return localReadSteps(frame);
  return machine === 0 ? [] : readEvent(insides.setup, previous, frame, machine, memoryOf(insides, machine, previous.number)).steps;
}

/**
 * Returns the index of the substep that a lesson names by its kind and its occurrence (`place`, from 1), or 0 if there is no such substep.
 */
export function stepOf(steps: readonly Substep[], wanted: { readonly kind: string; readonly place: number }): number {
  const places = steps.flatMap(({ kind }, at) => (kind === wanted.kind ? [at] : []));
  return places[wanted.place - 1] ?? 0;
}

/** Returns the index of the last entry that the node had passed to its storage by the end of `frame`. */
export function writtenBy(insides: Insides, machine: NodeId, frame: FrameNumber): Index {
  return memoryOf(insides, machine, frame).written;
}

/** Returns the old log that the node's storage still holds after `frame`, if the core has received a snapshot that is not saved yet. */
export function replacedLog(insides: Insides, machine: NodeId, frame: FrameNumber): ReplacedLog | undefined {
  return rememberedAt(insides, machine, frame)?.replaced;
}

/** Returns the command lines that are still running in the node's terminal after `frame`, oldest first. */
export function typedAt(insides: Insides, machine: NodeId, frame: FrameNumber): readonly string[] {
  return [...memoryOf(insides, machine, frame).typed.values()];
}

function memoryOf(insides: Insides, machine: NodeId, frame: FrameNumber): ReaderMemory {
  return rememberedAt(insides, machine, frame)?.memory ?? EMPTY_MEMORY;
}

function rememberedAt({ machines }: Insides, machine: NodeId, frame: FrameNumber): RememberedState | undefined {
  const list = machines.get(machine) ?? [];
  return list[lastAtMost(list.length, (place) => list[place]?.frame ?? 0, frame)];
}

/** Returns the node in which the frame's event happens, or 0 if there is none. */
export function machineOf({ event }: Frame): NodeId {
  return event.type === 'origin' || event.type === 'call-timeout' ? 0 : event.node;
}
