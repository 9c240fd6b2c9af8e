/** The cost of describing the last stops of a run, outcomes included, after 10,000 events and after 100,000. */

import { type ClusterSetup, type Command, type Frame, LocalRun, leaderOf, Moments, NEW_CLUSTER } from '#sim';
import { describeOutcome } from '#view/narrator';
import { NARRATOR } from '#view/narrator/step';
import { type NarratedRun, stepAt } from '#view/step';
import { EN } from '#view/text';
import { type Context, cpuMillis, type Figure, figure } from './benchmark.ts';

const STOPS = 200;
const ROUNDS = 9;

/** With a command after so many events, the long run has the most commands that a run allows. */
const EVENTS_PER_COMMAND = 50;

/** Returns the command that follows a frame, if one does. */
type Script = (frame: Frame) => Command | undefined;

const atStart =
  (commands: readonly Command[]): Script =>
  ({ number }) =>
    commands[number];

const RUNS: Readonly<Record<string, Script>> = {
  'steady writes': atStart([{ type: 'write-every', micros: 50_000 }]),
  'endless elections': atStart([1, 2, 4, 5].map((from) => ({ type: 'cut', from, to: 3, both: false }))),
  'the most commands': (frame) => {
    const op = { type: 'put', key: 'x', value: `${frame.number}` } as const;
    return frame.number % EVENTS_PER_COMMAND === 0 ? { type: 'request', node: leaderOf(frame)?.id ?? 1, op } : undefined;
  },
};

function play(setup: ClusterSetup, script: Script, events: number): readonly [NarratedRun, number] {
  const world = new LocalRun(setup, 1);
  const moments = new Moments(setup);
  const acts: { after: number; command: Command }[] = [];
  while (world.head.number < events) {
    const command = script(world.head);
    if (command !== undefined) acts.push({ after: world.head.number, command });
    moments.add(world.head, command === undefined ? (world.step() as Frame) : world.act(command));
  }
  const run: NarratedRun = {
    frame: (number) => world.frames[number] as Frame,
    keyEvents: () => moments.keyEvents,
    moments: () => moments.all(),
    setup: () => setup,
    narrator: NARRATOR,
    ownCommands: { after: 0, acts: () => acts, head: () => events },
  };
  return [run, events];
}

/** Returns the milliseconds of one call of `describe`, as the median over the rounds. */
function costOf([run, end]: readonly [NarratedRun, number], describe: (run: NarratedRun, step: number) => unknown, rounds: number): number {
  const stops = [run.keyEvents().stopBefore(end)];
  while (stops.length < STOPS) stops.unshift(run.keyEvents().stopBefore(stops[0] as number));
  const times = Array.from({ length: rounds }, () => {
    const start = cpuMillis();
    for (const stop of stops) describe(run, stop);
    return (cpuMillis() - start) / STOPS;
  });
  return times.sort((a, b) => a - b)[rounds >> 1] as number;
}

export function benchmark({ isSmoke }: Context): readonly Figure[] {
  const events = isSmoke ? 100 : 10_000;
  const step = (run: NarratedRun, at: number): unknown => stepAt(run, at).sentences(EN);
  const summary = (run: NarratedRun, to: number): unknown => describeOutcome(run, { from: 0, to, state: undefined }, EN);
  return Object.entries(RUNS).flatMap(([name, script]) => {
    const [short, long] = [play(NEW_CLUSTER, script, events), play(NEW_CLUSTER, script, 10 * events)];
    return Object.entries({ 'a step': step, 'a summary of the whole run': summary }).flatMap(([what, describe]) => {
      // The first measurement only warms up.
      const [, before = 0, after = 0] = [short, short, long].map((run) => costOf(run, describe, isSmoke ? 1 : ROUNDS));
      return [
        figure(`${name}: ${what} at the end of the long run`, after, 'ms'),
        figure(`${name}: ${what} at ten times the length`, after / (before || 1), '×'),
      ];
    });
  });
}
