/** The contents of a node's parts at one substep, whatever the size of the picture. */
import type { Index, NodeId } from '#raft';
import type { ClusterSetup, Frame, NodeView } from '#sim';
import { opText } from '#view/step';
import { type LoopReading, loopDuring, type Substep } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';
import { type Channel, usedChannels } from './channels.ts';
import { type Counter, countersOf, stepLines, ticksSince } from './core-lines.ts';
import { changesLabel } from './entry-label.ts';
import { changesHeldProposals, type WaitingProposals, waitingProposals } from './held-proposals.ts';
import { type NodeProgram, programOf } from './program.ts';
import { type ReadyRow, readyRows } from './ready-rows.ts';

export interface SubstepPosition {
  readonly frame: Frame;
  readonly previous: Frame;
  readonly node: NodeId;
  /** Empty if the event is not this node's. */
  readonly steps: readonly Substep[];
  readonly at: number;
  /** Undefined while the copy of the run catches up. */
  readonly reading: LoopReading | undefined;
}

export interface Contents {
  readonly program: NodeProgram;
  readonly waiting: WaitingProposals;
  /** The client's request that waits here; empty if none does. */
  readonly request: string;
  readonly loopTitle: string;
  readonly rows: readonly ReadyRow[];
  /** The Ready was completed before this substep. */
  readonly isPast: boolean;
  readonly inputs: readonly string[];
  readonly stepLines: readonly string[];
  readonly counters: readonly Counter[];
  readonly channels: readonly Channel[];
  readonly snapshot: Index;
}

export function contentsOf(substep: SubstepPosition, setup: ClusterSetup, text: InsideText): Contents {
  const { frame, previous, node, steps, at, reading } = substep;
  const isAsync = setup.asyncStorageWrites;
  const now = frame.nodes[node - 1] as NodeView;
  const step = steps[at];
  const trace = reading?.trace;
  const done = steps.slice(0, at + 1);
  const loop = reading && trace && at < steps.length - 1 ? loopDuring(reading.before, frame, trace, isAsync, done) : reading?.after;
  const isUp = now.health === 'up' || at < steps.length - 1;
  const inputs = !isUp || (step?.kind === 'tick' && trace?.inputs.length === 0) ? [] : (loop?.inputs ?? []);
  const isPast = loop?.current?.isAdvanced === true && !done.some(({ kind }) => kind === 'ready' || (kind === 'advance' && !isAsync));
  // The core resets its counters only when it has handled the input.
  const was =
    trace !== undefined && at === 0 && (step?.kind === 'tick' || steps.length > 1) && step?.kind !== 'start'
      ? previous.nodes[node - 1]
      : undefined;
  const words = text.inside;
  const holder = steps.slice(at + 1).some(changesHeldProposals) ? previous.nodes[node - 1] : now;
  return {
    program: programOf(setup),
    waiting: waitingProposals(holder?.heldProposals ?? [], text),
    request: requestOf(substep, text),
    loopTitle: loop?.current === undefined ? words.stations.loop : isPast ? words.ready.last : words.ready.current,
    rows: loop === undefined ? [] : readyRows(loop, isAsync, isUp ? undefined : now.durable.commit, text),
    isPast,
    inputs: [...new Set(inputs.map(({ name }) => name))],
    stepLines: stepLines(inputs[0], text),
    counters: was === undefined ? countersOf(now, ticksSince(now, frame.time, setup), setup) : countersOf(was, trace?.ticks ?? 0, setup),
    channels: step === undefined ? [] : usedChannels(step, frame, inputs, setup),
    snapshot: isUp ? (loop?.snapshot ?? 0) : 0,
  };
}

/** A request is ticked off or crossed out once the node has responded to it. */
function requestOf({ frame: { calls, http, event, number }, node, steps, at }: SubstepPosition, text: InsideText): string {
  const call = calls.findLast((each) => each.node === node && (each.status === 'pending' || steps.some(({ call }) => call === each.call)));
  if (call !== undefined) {
    const last = steps.slice(0, at + 1).findLast((step) => step.call === call.call)?.kind;
    const isAnswered = last === 'answer' && call.result?.ok === true;
    return opText(text, call.op) + (isAnswered ? ' ✓' : last === 'refuse' ? ' ✗' : '');
  }
  const isOpen = http?.frame === number || (http?.status === 0 && http.endedIn === undefined);
  if (isOpen && http?.node === node) return `${http.method} /${http.path}`;
  const command = event.type === 'command' && steps.length > 0 ? event.command : undefined;
  return command?.type === 'conf-change' ? changesLabel(command.changes, text) : '';
}
