/** What happens inside a machine in one event, in substeps: read off the frames of the run, which stay as they are. */

import type { Index, NodeId } from '#raft';
import { type ClusterSetup, type Frame, type FrameNumber, lastAtMost, stillTrue } from '#sim';
import { EMPTY_MEMORY, type ReaderMemory } from './memory.ts';
import { readEvent } from './read.ts';
import { type ReplacedLog, replacedAfter } from './replaced-log.ts';
import type { Substep } from './step.ts';

/** What is remembered of a machine after one of its events. */
interface Remembered {
  readonly frame: FrameNumber;
  readonly memory: ReaderMemory;
  readonly replaced: ReplacedLog | undefined;
}

/** Up to `last`. Its lists are shared by the insides of one run and only ever added to. */
export interface Insides {
  readonly setup: ClusterSetup;
  readonly last: Frame;
  readonly machines: ReadonlyMap<NodeId, readonly Remembered[]>;
}

/** Up to frame `head`. A run that was cut and went another way is told by its frames: then all is read anew. */
export function extendInsides(
  known: Insides | undefined,
  setup: ClusterSetup,
  frameAt: (number: FrameNumber) => Frame,
  head: FrameNumber,
): Insides {
  const end = frameAt(head);
  const same = known?.setup === setup ? stillTrue(known, frameAt, end) : undefined;
  const from = same ?? { setup, last: frameAt(0), machines: new Map<NodeId, readonly Remembered[]>() };
  if (from.last === end) return from;
  const machines = from.machines as Map<NodeId, Remembered[]>;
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

function remember(setup: ClusterSetup, previous: Frame, frame: Frame, known: Remembered | undefined): Remembered {
  const machine = machineOf(frame);
  const before = known?.memory ?? EMPTY_MEMORY;
  const { memory, steps } = readEvent(setup, previous, frame, machine, before);
  const node = previous.nodes[machine - 1];
  const replaced = node && replacedAfter(known?.replaced, { node, written: before.written }, steps);
  return { frame: frame.number, memory, replaced };
}

const LOCAL_READ = (['ask', 'read'] as const).map((kind): Substep => ({ kind, facts: [], flights: [], from: 0, to: 0, call: 0 }));

/** A GET of raftexample reads the store without the core. */
function isLocalRead({ raftexample }: ClusterSetup, { event }: Frame): boolean {
  return (
    raftexample === true &&
    event.type === 'command' &&
    event.note === undefined &&
    event.command.type === 'request' &&
    event.command.op.type === 'get'
  );
}

/** The substeps of a frame; none, if nothing happened inside a machine. */
export function substepsIn(insides: Insides, previous: Frame, frame: Frame): readonly Substep[] {
  const machine = machineOf(frame);
  if (isLocalRead(insides.setup, frame)) return LOCAL_READ;
  return machine === 0 ? [] : readEvent(insides.setup, previous, frame, machine, memoryOf(insides, machine, previous.number)).steps;
}

/** Where the step stands that a lesson names by its kind; the first where there is none. */
export function stepOf(steps: readonly Substep[], wanted: { readonly kind: string; readonly place: number }): number {
  const places = steps.flatMap(({ kind }, at) => (kind === wanted.kind ? [at] : []));
  return places[wanted.place - 1] ?? 0;
}

/** The last entry that a machine had handed out to be written, as of a frame. */
export function writtenBy(insides: Insides, machine: NodeId, frame: FrameNumber): Index {
  return memoryOf(insides, machine, frame).written;
}

export function replacedLog(insides: Insides, machine: NodeId, frame: FrameNumber): ReplacedLog | undefined {
  return rememberedAt(insides, machine, frame)?.replaced;
}

/** What was typed at a machine and goes on after a frame, the newest last. */
export function typedAt(insides: Insides, machine: NodeId, frame: FrameNumber): readonly string[] {
  return [...memoryOf(insides, machine, frame).typed.values()];
}

function memoryOf(insides: Insides, machine: NodeId, frame: FrameNumber): ReaderMemory {
  return rememberedAt(insides, machine, frame)?.memory ?? EMPTY_MEMORY;
}

function rememberedAt({ machines }: Insides, machine: NodeId, frame: FrameNumber): Remembered | undefined {
  const list = machines.get(machine) ?? [];
  return list[lastAtMost(list.length, (place) => list[place]?.frame ?? 0, frame)];
}

/** The machine that an event takes place in; 0: none. */
export function machineOf({ event }: Frame): NodeId {
  return event.type === 'origin' || event.type === 'call-timeout' ? 0 : event.node;
}
