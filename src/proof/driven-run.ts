/** A run that records the commands given to it, so that it can be turned into a scenario afterwards. */
import type { MessageType, NodeId } from '#raft';
import type { Act, Scenario } from '#scenario';
import { type ClusterSetup, type Command, type Flight, type Frame, LIMITS, LocalRun, type RunOptions, type VirtualTime } from '#sim';

/** A command with its time. Unlike the numbers of frames and messages, the time stays valid when other commands are removed. */
export interface TimedCommand {
  readonly time: VirtualTime;
  /** The number of events at exactly this time that precede the command. */
  readonly after: number;
  readonly command: Command;
  /** The command's message, as the `nth` one (from 0) among those in flight with the same sender, receiver and type. */
  readonly about?: MessageRef;
  /** Present if the command came between two events, at exactly this time. */
  readonly at?: VirtualTime;
}

interface MessageRef {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: MessageType;
  readonly nth: number;
}

export class DrivenRun {
  readonly cluster: ClusterSetup;
  readonly seed: number;
  readonly timed: TimedCommand[] = [];
  readonly #run: LocalRun;
  readonly #acts: Act[] = [];
  readonly #watch: (frame: Frame) => void;
  /** The number of events, other than commands, that have happened at the time of the latest event. */
  #eventsNow = 0;

  /** `watch` is called with every frame, including the first. */
  constructor(cluster: ClusterSetup, seed: number, watch: (frame: Frame) => void = () => undefined, options: RunOptions = {}) {
    this.cluster = cluster;
    this.seed = seed;
    this.#watch = watch;
    this.#run = new LocalRun(cluster, seed, { ...options, forgets: true });
    watch(this.#run.head);
  }

  get head(): Frame {
    return this.#run.head;
  }

  due(): VirtualTime | undefined {
    return this.#run.due();
  }

  /** Runs one event. Returns false if no event is due. */
  step(): boolean {
    const { time } = this.head;
    const frame = this.#run.step();
    if (frame === undefined) return false;
    this.#eventsNow = frame.time === time ? this.#eventsNow + 1 : 1;
    this.#watch(frame);
    return true;
  }

  /** Returns true if every event that preceded the command in its original run has had its turn. */
  isTimeFor({ time, after }: TimedCommand): boolean {
    const due = this.due();
    if (due === undefined || due > time) return true;
    return due === time && this.head.time === time && this.#eventsNow >= after;
  }

  /** Repeats a command of another run. It does nothing if the command's message is not in flight in this run. */
  actAgain({ command, about, at }: TimedCommand): void {
    if (about === undefined) this.act(command, at);
    else {
      const flight = this.head.flights.filter((other) => isAbout(other, about))[about.nth];
      if (flight !== undefined) this.act({ ...command, message: flight.id } as Command);
    }
  }

  /**
   * Gives a command. Returns false, and does nothing, if the scenario already has the maximum number of commands. `at` is a time before the
   * next event, and defaults to the time of the last one.
   */
  act(command: Command, at?: VirtualTime): boolean {
    if (this.#acts.length >= LIMITS.acts) return false;
    this.#acts.push({ after: this.head.number, command, ...(at !== undefined && { at }) });
    const about = aboutOf(this.head, command);
    this.timed.push({
      time: this.head.time,
      after: this.#eventsNow,
      command,
      ...(about && { about }),
      ...(at !== undefined && { time: at, at }),
    });
    this.#watch(this.#run.act(command, at));
    return true;
  }

  scenario(name: string): Scenario {
    return { version: 1, name, seed: this.seed, cluster: this.cluster, acts: [...this.#acts] };
  }
}

function aboutOf({ flights }: Frame, command: Command): MessageRef | undefined {
  if (!('message' in command)) return undefined;
  const flight = flights.find(({ id }) => id === command.message);
  if (flight === undefined) return undefined;
  const { from, to, type } = flight.message;
  const alike = flights.filter((other) => isAbout(other, { from, to, type }));
  return { from, to, type, nth: alike.indexOf(flight) };
}

function isAbout({ message }: Flight, { from, to, type }: Omit<MessageRef, 'nth'>): boolean {
  return message.from === from && message.to === to && message.type === type;
}

/**
 * Replays the commands, each after the events that preceded it. Returns true as soon as `isOver` holds. Returns false if no event is due
 * any more, or the run has reached `most` frames.
 */
export function play(run: DrivenRun, timed: readonly TimedCommand[], most: number, isOver: (frame: Frame) => boolean): boolean {
  let next = 0;
  while (run.head.number < most) {
    const command = timed[next];
    if (command !== undefined && run.isTimeFor(command)) {
      run.actAgain(command);
      next += 1;
    } else if (!run.step()) return false;
    if (isOver(run.head)) return true;
  }
  return false;
}
