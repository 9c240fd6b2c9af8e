/** One event of a session as one node sees it. What has been read of the run is kept per session. */
import type { Index, NodeId } from '#raft';
import type { Session } from '#session';
import type { ClusterSetup, Frame } from '#sim';
import {
  extendInsides,
  type Insides,
  machineOf,
  type ReplacedLog,
  replacedLog,
  substepsIn,
  withSilentReadys,
  writtenBy,
} from '../core/index.ts';
import type { SubstepPosition } from '../view/index.ts';
import { type LoopHistory, loopHistory } from './loop-history.ts';

const known = new WeakMap<Session, Insides>();
const histories = new WeakMap<Session, LoopHistory>();

export function insidesOf(session: Session, setup: ClusterSetup): Insides {
  const insides = extendInsides(known.get(session), setup, (number) => session.frame(number), session.store.getState().head);
  known.set(session, insides);
  return insides;
}

export interface EventInside extends Omit<SubstepPosition, 'at'> {
  /** The last entry that had been written before the first substep. */
  readonly written: Index;
  readonly replaced?: ReplacedLog | undefined;
}

export function eventInside(session: Session, frame: Frame, node: NodeId): EventInside {
  const setup = session.setup();
  const previous = session.frame(frame.number - 1);
  const insides = insidesOf(session, setup);
  const history = histories.get(session) ?? loopHistory(session.replay());
  histories.set(session, history);
  const reading = history(frame.number, node, session.store.getState().region);
  const derived = machineOf(frame) === node && frame.number > 0 ? substepsIn(insides, previous, frame) : [];
  const steps = reading?.trace === undefined ? derived : withSilentReadys(derived, reading.trace, setup.asyncStorageWrites);
  const { number } = steps.length > 0 ? previous : frame;
  return { frame, previous, node, steps, reading, written: writtenBy(insides, node, number), replaced: replacedLog(insides, node, number) };
}
