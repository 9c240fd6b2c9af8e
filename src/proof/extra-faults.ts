/** Clocks that drift and links that let only some types through: what may come on top of the other troubles of a run, from a stream of its own. */
import type { MessageType, Random } from '#raft';
import { type Command, type Filter, type Frame, leaderOf, nodeOf, SENT_TYPES, TICK_PER_MILLE } from '#sim';
import { type ExtraFault, pick, type Swarm } from './swarm.ts';

/** Their like are lost or held more often than all others: what makes progress, and what says that nothing can be done. */
const OFTEN: readonly MessageType[] = ['MsgAppResp', 'MsgVoteResp', 'MsgHeartbeatResp', 'MsgSnap', 'MsgHeartbeat', 'MsgApp'];
const NOTHING: Filter = { drop: [], hold: [] };

export class ExtraFaults {
  readonly #extraFaults: readonly ExtraFault[];
  readonly #eventsPerFault: number;
  readonly #random: Random;

  constructor({ extraFaults, eventsPerFault }: Swarm, random: Random) {
    this.#extraFaults = extraFaults;
    this.#eventsPerFault = eventsPerFault;
    this.#random = random;
  }

  /** Half as often as other troubles. */
  next(frame: Frame): Command | undefined {
    if (this.#extraFaults.length === 0 || this.#random.below(2 * this.#eventsPerFault) !== 0) return undefined;
    return pick(this.#random, this.#extraFaults) === 'clocks' ? this.#clock(frame) : this.#filter(frame);
  }

  /** A clock is set right as often as wrong. */
  #clock({ nodes }: Frame): Command {
    const node = 1 + this.#random.below(nodes.length);
    const { least, asSetUp, most } = TICK_PER_MILLE;
    const wrong = nodeOf(nodes, node)?.faults.tickPerMille !== asSetUp;
    const perMille = wrong && this.#random.below(2) === 0 ? asSetUp : pick(this.#random, [least, 800, 1_250, most]);
    return { type: 'tick-period', node, perMille };
  }

  #filter(frame: Frame): Command {
    if (frame.links.some(isFiltered) && this.#random.below(3) === 0) return { type: 'filter-all', ...NOTHING };
    if (this.#random.below(6) === 0) return { type: 'filter-all', ...this.#types() };
    const any = () => 1 + this.#random.below(frame.nodes.length);
    const [from, to] = this.#random.below(2) === 0 ? [any(), leaderOf(frame)?.id ?? any()] : [any(), any()];
    return { type: 'filter', from, to, both: this.#random.below(3) === 0, ...this.#types() };
  }

  #types(): Filter {
    const type = pick(this.#random, this.#random.below(4) === 0 ? SENT_TYPES : OFTEN);
    const other = pick(this.#random, OFTEN);
    const list = this.#random.below(2) === 0 || other === type ? [type] : [type, other];
    return this.#random.below(3) === 0 ? { drop: [], hold: list } : { drop: list, hold: [] };
  }
}

export function isFiltered({ drops, holds }: Frame['links'][number]): boolean {
  return drops.length + holds.length > 0;
}
