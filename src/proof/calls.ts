/**
 * Collects the history of client calls, frame by frame. A frame in which no call has changed costs only a look at its facts.
 *
 * A run knows what became of a call that got no reply. If a node has applied the call, it had taken effect by that frame, and otherwise no
 * client can have seen it. Without this knowledge, every such call would double the work of the linearizability checker.
 */
import { type CallRecord, CallRecords, type Frame } from '#sim';
import { NEVER, type Operation, type OperationResult } from './operation.ts';

export class History {
  readonly #records = new CallRecords();

  /** Records a frame. It must be called for every frame in order, beginning with the first. */
  note(frame: Frame): void {
    this.#records.note(frame);
  }

  /** Returns the calls that took effect or may have, in the order in which they were made. */
  operations(): readonly Operation[] {
    return this.#records.all().flatMap((record) => completedOperation(record) ?? []);
  }

  /** Returns the history as the clients know it, in which a call without a reply may take effect at any later time, or never. */
  seenByClients(): readonly Operation[] {
    return this.#records.all().flatMap((record) => clientOperation(record) ?? []);
  }
}

/** Returns the client's view of a call, completed with what the run knows. Returns undefined if the call had no effect. */
export function completedOperation(record: CallRecord): Operation | undefined {
  const operation = clientOperation(record);
  if (operation === undefined) return undefined;
  const { index, appliedIn } = record;
  const placed = index === undefined ? operation : { ...operation, at: index };
  if (operation.ended !== NEVER) return placed;
  return appliedIn === undefined ? undefined : { ...placed, ended: appliedIn };
}

/** Returns the client's view of a call, or undefined if its reply says that it had no effect. */
export function clientOperation({ call: { call, op, askedIn, status, result }, endedIn }: CallRecord): Operation | undefined {
  const operation = { call, op, asked: askedIn };
  if (status !== 'answered' || result === undefined || endedIn === undefined)
    return { ...operation, ended: NEVER, result: { type: 'unknown' } };
  const seen: OperationResult | undefined = result.ok
    ? { type: 'found', value: result.value }
    : result.reason === 'cas-mismatch'
      ? { type: 'mismatch' }
      : undefined;
  return seen && { ...operation, ended: endedIn, result: seen };
}
