/** Recognizes the events that only carry the steady client's writes along. Stepping and playback treat them like heartbeats. */
import type { Index } from '#raft';
import type { Frame, NodeView } from '../../frame.ts';
import { lastIndexOf } from '../../log-view.ts';
import { nodeOf } from '../../role.ts';
import { callAt, isSteadyWrite } from '../../variants/steady-client.ts';
import { advancesRead, advancesTransfer } from './minor-events.ts';
import type { Happening, MomentType } from './moment.ts';

const REPLICATION: ReadonlySet<MomentType> = new Set(['write', 'store', 'commit', 'minor'] as const);
/** A node that takes more entries at once is catching up. */
const MAX_BATCH = 3;

export class RoutineWrites {
  readonly #calls = new Set<number | undefined>();

  /** Takes every happening of a run in order. */
  isRoutine(previous: Frame, frame: Frame, { type, node }: Happening): boolean {
    if (frame.steady === undefined) return false;
    if (isSteadyWrite(frame)) this.#calls.add(frame.calls.at(-1)?.call);
    const before = nodeOf(previous.nodes, node);
    const after = nodeOf(frame.nodes, node);
    if (before === undefined || after === undefined || frame.manual !== undefined || !REPLICATION.has(type)) return false;
    const endsOutage = previous.steady?.stalledSince !== undefined && frame.steady.stalledSince === undefined;
    if (endsOutage || !keepsRole(before, after) || advancesRead(frame, before, after) || advancesTransfer(frame, before, after))
      return false;
    const ranges = changedRanges(frame, before, after);
    return ranges.length > 0 && ranges.every(([from, to]) => this.#hasOnlySteadyWrites(after, from, to));
  }

  #hasOnlySteadyWrites(node: NodeView, after: Index, last: Index): boolean {
    if (last < after || last - after > MAX_BATCH) return false;
    for (let index = after + 1; index <= last; index += 1) if (!this.#calls.has(callAt(node, index))) return false;
    return true;
  }
}

function keepsRole(before: NodeView, after: NodeView): boolean {
  const isSaved = before.durable.term === after.term && before.durable.vote === after.vote;
  return isSaved && before.state === after.state && before.lead === after.lead && before.health === after.health;
}

/** Returns the old and the new value of each index that the event has moved. */
function changedRanges({ event }: Frame, before: NodeView, after: NodeView): readonly (readonly [Index, Index])[] {
  const sender = event.type === 'deliver' ? event.flight.message.from : after.id;
  const indexesOf = ({ log, stable, durable, commit, applied, progress }: NodeView): readonly Index[] => {
    const match = progress.find(({ id }) => id === sender)?.match ?? 0;
    return [lastIndexOf(log), stable, durable.last.index, commit, applied, match];
  };
  const old = indexesOf(before);
  return indexesOf(after)
    .map((index, place) => [old[place] ?? 0, index] as const)
    .filter(([from, to]) => from !== to);
}
