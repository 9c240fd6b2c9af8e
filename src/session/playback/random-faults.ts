/** Gives random faults as ordinary commands during playback, so that links and undo know nothing about them. */
import type { StoreApi } from 'zustand/vanilla';
import type { Scenario } from '#scenario';
import { type Command, type Frame, type FrameNumber, hasSteadyClient, leaderOf, paceOf, STREAM, stream } from '#sim';
import { isRecorded } from '../run/act-limits.ts';
import type { SessionState } from '../state/store.ts';

/** The real time that a viewer gets between two faults, in milliseconds. */
const VIEWING_TIME = 5_000;
/** The minimum election timeouts that the cluster gets to recover, unless playback is calm sooner. */
const RECOVERY_TIMEOUTS = 8;
const RUN_LIMITS: ReadonlySet<string> = new Set(['limit-acts', 'limit-frames', 'limit-kept', 'limit-flights']);

interface FaultTarget {
  readonly store: StoreApi<SessionState>;
  frame(number: FrameNumber): Frame;
  scenario(): Scenario;
  act(command: Command): Promise<void>;
}

export function allowsRandomFaults(scenario: Scenario): boolean {
  const { cluster } = scenario;
  return hasSteadyClient(cluster) && cluster.logs === undefined && !isRecorded(scenario);
}

/** Chooses a fault or a repair. At most two faults last at once, and half of them hit the leader. */
function randomFault(frame: Frame, seed: number): Command | undefined {
  const random = stream(seed, STREAM.faults, frame.number, 0);
  const pick = <Item>(items: readonly Item[]): Item | undefined => items[random.below(Math.max(1, items.length))];
  const isCut = frame.links.some(({ cut }) => cut);
  const repairs = frame.nodes
    .filter(({ health, faults }) => health === 'down' && !faults.lost)
    .map(({ id }): Command => ({ type: 'restart', node: id }));
  if (isCut) repairs.push({ type: 'heal-all' });
  const victim = (random.below(2) === 0 ? leaderOf(frame) : undefined) ?? pick(frame.nodes.filter(({ health }) => health === 'up'));
  // Without a running node no time passes, and playback would end.
  const isLast = frame.nodes.filter(({ health }) => health === 'up').length < 2;
  if (victim === undefined || isLast || random.below(2) < repairs.length) return pick(repairs);
  if (isCut || random.below(2) === 0) return { type: 'crash', node: victim.id };
  const ids = frame.nodes.map(({ id }) => id);
  const size = 1 + random.below(Math.floor(ids.length / 2));
  // Neighbours on the ring make a partition that is easy to see.
  const side = ids.filter((id) => (id - victim.id + ids.length) % ids.length < size);
  return { type: 'partition', groups: [side, ids.filter((id) => !side.includes(id))] };
}

/**
 * Gives faults at the end of the run while it plays, so no later command is ever dropped. Returns a function that stops them.
 * `onEnd` is called when another run opens, or when this one reaches a limit and shows its notice.
 */
export function startRandomFaults(session: FaultTarget, millis: () => number, onEnd: () => void): () => void {
  let lastFault = millis();
  let calmSince = lastFault;
  return session.store.subscribe(({ playing, status, cursor, head, narration, notice, runId, acts }, before) => {
    const isAtLimit = notice !== before.notice && RUN_LIMITS.has(notice?.code ?? '');
    if (runId !== before.runId || isAtLimit) return onEnd();
    const now = millis();
    if (!before.playing || acts !== before.acts) lastFault = now;
    if (!narration.calm) calmSince = now;
    const frame = session.frame(cursor);
    if (!playing || status !== 'ready' || cursor < head || frame.manual !== undefined || now - lastFault < VIEWING_TIME) return;
    const scenario = session.scenario();
    const lastCommand = session.frame((scenario.acts.at(-1)?.after ?? 0) + 1);
    const hasRecovered = frame.time - lastCommand.time >= RECOVERY_TIMEOUTS * paceOf(scenario.cluster).election;
    const command = hasRecovered || now - calmSince >= VIEWING_TIME ? randomFault(frame, scenario.seed) : undefined;
    if (command === undefined) return;
    lastFault = now;
    void session.act(command);
  });
}
