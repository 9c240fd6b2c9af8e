/**
 * Clock drift, and links that drop or hold certain message types. These come on top of a run's other faults, from their own random stream.
 */
import type { MessageType, Random } from '#raft';
import { type Command, type Filter, type Frame, leaderOf, nodeOf, SENT_TYPES, TICK_PER_MILLE } from '#sim';
import { type ExtraFault, pick, type Swarm } from './swarm.ts';

/** The types that are filtered most often, because progress and the detection of failures depend on them. */
const COMMON_TYPES: readonly MessageType[] = ['MsgAppResp', 'MsgVoteResp', 'MsgHeartbeatResp', 'MsgSnap', 'MsgHeartbeat', 'MsgApp'];
const NO_FILTER: Filter = { drop: [], hold: [] };

export class ExtraFaults {
  readonly #extraFaults: readonly ExtraFault[];
  readonly #eventsPerFault: number;
  readonly #random: Random;

  constructor({ extraFaults, eventsPerFault }: Swarm, random: Random) {
    this.#extraFaults = extraFaults;
    this.#eventsPerFault = eventsPerFault;
    this.#random = random;
  }

  /** Returns a command at half the rate of the run's other faults and recoveries together, and otherwise undefined. */
  next(frame: Frame): Command | undefined {
    if (this.#extraFaults.length === 0 || this.#random.below(2 * this.#eventsPerFault) !== 0) return undefined;
    return pick(this.#random, this.#extraFaults) === 'clocks' ? this.#clock(frame) : this.#filter(frame);
  }

  /** Changes the speed of a random node's clock. A clock that is already wrong is corrected half of the time. */
  #clock({ nodes }: Frame): Command {
    const node = 1 + this.#random.below(nodes.length);
    const { least, asSetUp, most } = TICK_PER_MILLE;
    const wrong = nodeOf(nodes, node)?.faults.tickPerMille !== asSetUp;
    const perMille = wrong && this.#random.below(2) === 0 ? asSetUp : pick(this.#random, [least, 800, 1_250, most]);
    return { type: 'tick-period', node, perMille };
  }

  #filter(frame: Frame): Command {
    if (frame.links.some(isFiltered) && this.#random.below(3) === 0) return { type: 'filter-all', ...NO_FILTER };
    if (this.#random.below(6) === 0) return { type: 'filter-all', ...this.#types() };
    const any = () => 1 + this.#random.below(frame.nodes.length);
    const [from, to] = this.#random.below(2) === 0 ? [any(), leaderOf(frame)?.id ?? any()] : [any(), any()];
    return { type: 'filter', from, to, both: this.#random.below(3) === 0, ...this.#types() };
  }

  #types(): Filter {
    const type = pick(this.#random, this.#random.below(4) === 0 ? SENT_TYPES : COMMON_TYPES);
    const other = pick(this.#random, COMMON_TYPES);
    const list = this.#random.below(2) === 0 || other === type ? [type] : [type, other];
    return this.#random.below(3) === 0 ? { drop: [], hold: list } : { drop: list, hold: [] };
  }
}

export function isFiltered({ drops, holds }: Frame['links'][number]): boolean {
  return drops.length + holds.length > 0;
}
