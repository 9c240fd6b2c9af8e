/**
 * What would happen if: a copy of the run, on local machines of its own, is brought to the frame shown, does one more command, and tells
 * the frames that follow at once. The run itself, its machines and its frames are not touched.
 */
import type { NodeId } from '#raft';
import { type Command, type Frame, type FrameNumber, LIMITS, nodeOf, type VirtualTime } from '#sim';
import type { LiveRun } from './live-run.ts';
import type { SimulatedRun } from './simulated-run.ts';

/** How far a preview goes: some flushes of a slow disk, in microseconds, and a bound for busy clusters, in frames. */
const WITHIN: VirtualTime = 50_000;
const FRAMES = 400;

export class Previewer {
  readonly #run: LiveRun;
  /** Counts what was asked; only the latest is answered. */
  #asked = 0;

  constructor(run: LiveRun) {
    this.#run = run;
  }

  /**
   * The frames that the command, done after frame `cursor` at time `at`, would make: its own first, then on until the machine that it
   * concerns has nothing more to do, or something else happens to that machine. Undefined as soon as nobody wants to know any more: `wanted`
   * says no, the run has changed, or something else was asked.
   */
  async of(command: Command, cursor: FrameNumber, at: VirtualTime, wanted: () => boolean): Promise<readonly Frame[] | undefined> {
    this.#asked += 1;
    const mine = this.#asked;
    const scenario = this.#run.scenario();
    if (cursor >= LIMITS.frames) return undefined;
    const isWanted = () => mine === this.#asked && this.#run.scenario() === scenario && wanted();
    const copy = await this.#run.past(cursor, isWanted);
    return copy && follow(copy, command, at);
  }
}

async function follow(copy: SimulatedRun, command: Command, at: VirtualTime): Promise<readonly Frame[]> {
  const frames = copy.frames.seenBy(command.region ?? 1);
  const first = frames.head();
  const node = concerns(command, frames.last());
  await copy.act(command, at);
  const end = frames.last().time + WITHIN;
  let begun = command.type !== 'deliver';
  while (frames.head() - first < FRAMES && !(begun && isIdle(frames.last(), node))) {
    const due = copy.upcoming();
    if (due === undefined || due.time > end) break;
    if (begun && due.node === node && due.type !== 'stored') break;
    if ((await copy.step()) !== 'stepped') break;
    begun ||= delivers(frames.last(), command);
  }
  return Array.from({ length: frames.head() - first }, (_, next) => frames.at(first + 1 + next));
}

/** The machine that a command is about: for a message the one that it goes to; 0 = none. */
function concerns(command: Command, frame: Frame): NodeId {
  if ('message' in command) return frame.flights.find((flight) => flight.id === command.message)?.message.to ?? 0;
  return 'node' in command ? command.node : 0;
}

function delivers({ event }: Frame, command: Command): boolean {
  return event.type === 'deliver' && command.type === 'deliver' && event.flight.id === command.message;
}

/** All that it has to write is on its disk, and all that is committed is applied. */
function isIdle(frame: Frame, node: NodeId): boolean {
  const view = nodeOf(frame.nodes, node);
  return view === undefined || view.health !== 'up' || (view.flushDue === 0 && view.applied >= view.commit);
}
