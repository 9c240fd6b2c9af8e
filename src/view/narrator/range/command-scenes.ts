/** Divides a run into scenes, each of which is one or more of the user's commands together with what followed. */
import { type Command, type CommandType, type EventKind, type Frame, type FrameNumber, type KeyEvents, lastAtMost, paceOf } from '#sim';
import type { NarratedRun, OwnCommands } from '../../step/run.ts';
import { hasOutcomes } from '../../summary/summary.ts';
import { isDeadline, isFinalOutcome } from './outcome-at.ts';
import { TIMEOUTS_WITHOUT_OUTCOME } from './search.ts';

export interface GivenCommand {
  readonly frame: FrameNumber;
  readonly command: Command;
}

export interface CommandScene {
  /** The position among the scenes of commands, from 0. */
  readonly position: number;
  /** The step of its first command. */
  readonly start: FrameNumber;
  readonly commands: readonly GivenCommand[];
  /** The step before the next scene's first command; undefined in the last scene. */
  readonly end: FrameNumber | undefined;
}

interface SceneRecord extends CommandScene {
  readonly commands: GivenCommand[];
  end: FrameNumber | undefined;
  hasResult: boolean;
  /** The next step to test. No step from the scene's latest command or result up to this one has settled. */
  candidate: FrameNumber;
  /** The latest step after the scene's last command at which a run that has not settled is summed up. */
  deadline?: FrameNumber | undefined;
}

/** After one of these events, or after a read has been answered, the next command begins a new scene. */
const RESULTS: ReadonlySet<EventKind | undefined> = new Set(['win', 'commit', 'term-commit', 'repair', 'violation'] as const);
/** In manual mode, these commands stand for the passing of time. */
const DELIVERIES: ReadonlySet<CommandType> = new Set(['deliver', 'deliver-all', 'release'] as const);
/** Where a cluster has no outcomes, a command counts as finished after the time of this many message flights. */
const FLIGHTS_WITHOUT_OUTCOME = 4;

/**
 * Invariants:
 * - The scenes depend only on the commands and on the frames up to `#read`, and not on the order of the queries.
 * - Further frames change only the last scene, or add new ones.
 */
export class CommandScenes {
  readonly #run: NarratedRun;
  readonly #scenes: SceneRecord[] = [];
  readonly #commands = new Map<FrameNumber, Command>();
  #read: FrameNumber;

  constructor(run: NarratedRun, { after, acts }: OwnCommands) {
    this.#run = run;
    this.#read = after;
    let frame = 0;
    for (const act of acts()) {
      frame = Math.max(frame, act.after) + 1;
      this.#commands.set(frame, act.command);
    }
  }

  all(): readonly CommandScene[] {
    return this.#scenes;
  }

  /** Returns the scene to which a step belongs; undefined before the first command. */
  at(step: FrameNumber): CommandScene | undefined {
    return this.#scenes[lastAtMost(this.#scenes.length, (position) => (this.#scenes[position] as CommandScene).start, step)];
  }

  /** Returns the first scene that stands after a step. That may be the last scene, whose step is not known yet. */
  after(step: FrameNumber): CommandScene | undefined {
    const current = this.at(step);
    if (current === undefined) return this.#scenes[0];
    return (this.stepOf(current) ?? Number.POSITIVE_INFINITY) > step ? current : this.#scenes[current.position + 1];
  }

  /**
   * A scene stands where the run has settled, or else just before the next command, or else at the latest deadline. Returns undefined
   * until one of these is known.
   */
  stepOf(scene: CommandScene): FrameNumber | undefined {
    return this.settledAt(scene) ?? scene.end ?? this.#scenes[scene.position]?.deadline;
  }

  settledAt({ position }: CommandScene): FrameNumber | undefined {
    const scene = this.#scenes[position] as SceneRecord;
    const last = scene.end ?? this.#read;
    while (scene.candidate <= last && !this.#hasSettled(scene, scene.candidate)) scene.candidate += 1;
    return scene.candidate <= last ? scene.candidate : undefined;
  }

  readUpTo(head: FrameNumber): void {
    const events = hasOutcomes(this.#run.setup()) ? this.#run.keyEvents() : undefined;
    while (this.#read < head) {
      this.#read += 1;
      const command = this.#commands.get(this.#read);
      if (command !== undefined) this.#addCommand({ frame: this.#read, command });
      const scene = this.#scenes.at(-1);
      if (scene === undefined || events === undefined) continue;
      const frame = this.#run.frame(this.#read);
      if (isDeadline(this.#run, frame) && isFinalOutcome(this.#run, frame)) scene.deadline = this.#read;
      if (!RESULTS.has(events.at(this.#read)?.kind) && !answersRead(frame)) continue;
      scene.hasResult = true;
      scene.candidate = this.#read;
    }
  }

  #addCommand(given: GivenCommand): void {
    if (!this.#isSubject(given)) return;
    const { frame } = given;
    const current = this.#scenes.at(-1);
    if (current !== undefined && !current.hasResult && !this.#isAfterPause(current, frame) && !this.#wasTold(current, frame)) {
      current.commands.push(given);
      current.candidate = frame;
      current.deadline = undefined;
      return;
    }
    if (current !== undefined) current.end = frame - 1;
    this.#scenes.push({
      position: this.#scenes.length,
      start: frame,
      commands: [given],
      end: undefined,
      hasResult: false,
      candidate: frame,
    });
  }

  /** A command without any effect is no scene's subject, but a refused request is. */
  #isSubject({ frame, command }: GivenCommand): boolean {
    const { event, manual } = this.#run.frame(frame);
    if (command.type === 'manual' || (manual !== undefined && DELIVERIES.has(command.type))) return false;
    return event.type !== 'command' || event.note === undefined || command.type === 'request';
  }

  #isAfterPause(scene: CommandScene, step: FrameNumber): boolean {
    const setup = this.#run.setup();
    const longestTimeout = setup.tick * (setup.electionTick + (setup.electionSpread ?? setup.electionTick));
    return this.#timeSinceCommand(scene, step) > (hasOutcomes(setup) ? longestTimeout : FLIGHTS_WITHOUT_OUTCOME * paceOf(setup).flight);
  }

  /** True if the scene's outcome came before this step. A manual run settles after almost every command, so that does not count. */
  #wasTold(scene: CommandScene, step: FrameNumber): boolean {
    const settled = this.settledAt(scene) ?? step;
    return settled < step && this.#run.frame(settled).manual === undefined;
  }

  #hasSettled(scene: CommandScene, step: FrameNumber): boolean {
    const setup = this.#run.setup();
    // A file can shape the network before the nodes start.
    if (this.#run.frame(step).time === 0 && this.#run.frame(step).nodes.every(({ health }) => health !== 'up')) return false;
    if (hasOutcomes(setup)) return isFinalOutcome(this.#run, this.#run.frame(step));
    return this.#timeSinceCommand(scene, step) >= TIMEOUTS_WITHOUT_OUTCOME * paceOf(setup).election;
  }

  #timeSinceCommand(scene: CommandScene, step: FrameNumber): number {
    return this.#run.frame(step).time - this.#run.frame(lastCommandOf(scene)).time;
  }
}

/** raftexample answers a read in the event of its request. */
function answersRead({ facts, http, number }: Frame): boolean {
  return facts.some(({ type }) => type === 'ReadServed' || type === 'LocalReadServed') || (http?.frame === number && http.method === 'GET');
}

function lastCommandOf({ commands, start }: CommandScene): FrameNumber {
  return commands.at(-1)?.frame ?? start;
}

const KNOWN = new WeakMap<OwnCommands, { readonly acts: object; readonly events: KeyEvents; readonly scenes: CommandScenes }>();

/** Returns undefined if the run's commands get no scenes. Each frame is read once, until a command or Undo changes the run. */
export function commandScenesOf(run: NarratedRun): CommandScenes | undefined {
  const own = run.ownCommands;
  if (own === undefined) return undefined;
  let known = KNOWN.get(own);
  if (known?.acts !== own.acts() || known.events !== run.keyEvents()) {
    known = { acts: own.acts(), events: run.keyEvents(), scenes: new CommandScenes(run, own) };
    KNOWN.set(own, known);
  }
  known.scenes.readUpTo(own.head());
  return known.scenes;
}
