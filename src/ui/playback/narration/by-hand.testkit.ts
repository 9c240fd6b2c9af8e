/** Runs whose messages a user has delivered one by one in Manual, and their replay as a shared link. */
import { Random } from '#raft';
import { encodeLink, logsOfTerms, presetScenario } from '#scenario';
import { deliverableFlights, leaderOf } from '#sim';
import { openTestSession } from '#testkit/session/session';
import { SettlingRun } from '#testkit/view/narrator/range/outcome';
import { playHeadlines } from './playback.testkit.ts';

/** The leader and the followers (a) to (f) of the paper's Figure 7. */
export const FIGURE_7 = [
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6],
  [1, 1, 1, 4],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  [1, 1, 1, 4, 4, 4, 4],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

export function manualRun(terms, options, seed = 1) {
  const run = new SettlingRun({ voters: terms.length, given: logsOfTerms(terms), ...options }, seed);
  return run.give({ type: 'manual', on: true });
}

/** Delivers the oldest waiting message that passes, again and again. */
export function deliverEach(run, passes, most = Number.POSITIVE_INFINITY) {
  for (let count = 0; count < most; count += 1) {
    const flight = deliverableFlights(run.world.head).find(({ message }) => passes(message));
    if (flight === undefined) break;
    run.give({ type: 'deliver', message: flight.id });
  }
  return run;
}

/** Node 1 wins, and then repairs the log of follower (f). */
export function figure7ByHand(options) {
  const run = manualRun(FIGURE_7, options).give({ type: 'timeout', node: 1 });
  deliverEach(run, ({ type, from, to }) => type.startsWith('MsgVote') && [from, to].some((id) => [2, 3, 7].includes(id)));
  return deliverEach(run, ({ from, to }) => from === 7 || to === 7);
}

/**
 * A leader is elected and replicates, in a random order and with some dropped and duplicated messages. Odd seeds use the paper's
 * algorithm. In two runs of three, the logs diverge at the start.
 */
export function generatedRun(seed) {
  const random = new Random(seed, 3);
  const repeat = (term, most) => Array.from({ length: random.below(most + 1) }, () => term);
  const shared = [1, ...repeat(1, 1)];
  const terms = [[...shared, 4, ...repeat(4, 2)], [...shared, ...repeat(2, 3)], shared];
  const run = manualRun(seed % 3 === 2 ? [shared, shared, shared] : terms, seed % 2 === 1 ? { algorithm: 'paper' } : {}, seed);
  run.give({ type: 'timeout', node: 1 });
  for (let move = 0, moves = 10 + random.below(12); move < moves; move += 1) {
    const flights = deliverableFlights(run.world.head);
    const flight = flights[random.below(Math.max(1, flights.length))];
    const node = leaderOf(run.world.head)?.id;
    const choice = random.below(14);
    if (choice === 0 && node !== undefined) run.write(`${move}`, node);
    else if (flight === undefined) run.give({ type: 'timeout', node: node ?? 1 });
    else run.give({ type: ['deliver', 'drop', 'duplicate'][choice < 3 ? choice : 0], message: flight.id });
  }
  return seed % 4 < 2 ? run.give({ type: 'deliver-all' }) : run;
}

/** Opens the run's link just before its first command, and plays it at Auto speed. */
export async function replayOf(run) {
  const { scenario } = run.played();
  const fragment = await encodeLink({ scenario, step: scenario.acts[0].after }, presetScenario);
  const testSession = await openTestSession({ fragment, scheduler: { millis: () => 0, pause: () => Promise.resolve() } });
  return { testSession, shown: await playHeadlines(testSession, { ownAfter: 0, isByUser: true, calmSeconds: 300 }) };
}
