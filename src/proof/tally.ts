/**
 * Counts how often each rule was consulted in a run, when it refused something, and when its broken variant decided differently. The run is
 * repeated on nodes whose rules count their calls. Counting does not change the frames, which a test checks by their hashes.
 */
import { ALL_RULES, type AllRules, type RuleName, type Rules } from '#raft';
import type { Scenario } from '#scenario';
import { type FrameNumber, LocalRun, type RunOptions } from '#sim';

/** A running count. `frames` is ascending, and `totals[i]` is the count up to and including frame `frames[i]`. */
interface RunningCount {
  readonly frames: readonly FrameNumber[];
  readonly totals: readonly number[];
}

interface RuleTally {
  readonly asked: RunningCount;
  readonly refused: RunningCount;
  /** The calls in which the broken rule's result differed from that of the correct rule. */
  readonly differed: RunningCount;
}

export type Tally = Readonly<Record<RuleName, RuleTally>>;

const RULE_NAMES = Object.keys(ALL_RULES) as readonly RuleName[];

/** For each rule, a test of whether its result has prevented or limited something. A rule that only computes an amount has none. */
const REFUSES: { readonly [R in RuleName]?: (answer: ReturnType<AllRules[R]>, ...asked: Parameters<AllRules[R]>) => boolean } = {
  needsOutgoing: (needed) => needed,
  deciders: (_deciders, _voters, learners) => learners.length > 0,
  adoptsTerm: (adopts) => !adopts,
  isStale: (stale) => stale,
  mayVote: (may) => !may,
  isUpToDate: (upToDate) => !upToDate,
  inLease: (inLease) => inLease,
  mayCampaign: (may) => !may,
  mayStayLeader: (may) => !may,
  previousMatches: (matches) => !matches,
  replaceFrom: (from, _conflict, previous, lastNew) => from === 0 && lastNew > previous,
  ackIndex: (index, _lastNew, lastIndex) => index < lastIndex,
  followerCommit: (commit, leaderCommit) => commit < leaderCommit,
  heartbeatCommit: (commit, _match, committed) => commit < committed,
  staysPaused: (stays, paused) => paused && !stays,
  mayCommit: (may) => !may,
  countedMatch: (counted, _match, isSelf, lastIndex) => isSelf && counted < lastIndex,
  handedOut: (handedOut, _last, committed) => handedOut < committed,
  waitsForDisk: (waits) => waits,
  isStableReport: (stable) => !stable,
  mayApplyUnstable: (may) => !may,
  mustSync: (must, mustSync) => must && !mustSync,
  mayCutOff: (may) => !may,
  mayRemove: (may) => !may,
  isUsableSnapshot: (usable) => !usable,
  isNewerSnapshot: (newer) => !newer,
  snapshotIndex: (index, _applied, committed) => index < committed,
  isConfChangePending: (pending) => pending,
  inForceTo: (index, _applied, lastIndex) => index < lastIndex,
  mayAutoLeave: (may, autoLeave) => autoLeave && !may,
  isRepeated: (repeated) => repeated,
  mayRead: (may) => !may,
  mayTrustLease: (may) => !may,
  ackedReads: (acked, _echoed, newest) => acked < newest,
  confirmedReads: (confirmed, _quorumAcked, newest) => confirmed < newest,
  mayPropose: (may) => !may,
  isSameVersion: (same) => !same,
  mayTakeKeys: (may) => !may,
  isReceiver: (is) => !is,
  isRemoved: (removed) => removed,
};

/** The rules that can prevent or limit something. */
export const REFUSING: ReadonlySet<RuleName> = new Set(Object.keys(REFUSES) as RuleName[]);

class Series implements RunningCount {
  readonly frames: FrameNumber[] = [];
  readonly totals: number[] = [];

  add(frame: FrameNumber): void {
    const last = this.frames.length - 1;
    const total = (this.totals[last] ?? 0) + 1;
    if (this.frames[last] === frame) this.totals[last] = total;
    else {
      this.frames.push(frame);
      this.totals.push(total);
    }
  }
}

type Counts = Record<RuleName, { readonly asked: Series; readonly refused: Series; readonly differed: Series }>;

/** A run of a scenario whose rules count their calls. It can be continued as long as the scenario only grows at its end. */
export class CountedRun {
  readonly #run: LocalRun;
  readonly #counts: Counts;
  #scenario: Scenario;
  /** The number of the scenario's commands that have been given. */
  #done = 0;

  constructor(scenario: Scenario, { program }: RunOptions = {}) {
    this.#scenario = scenario;
    this.#counts = Object.fromEntries(
      RULE_NAMES.map((name) => [name, { asked: new Series(), refused: new Series(), differed: new Series() }]),
    ) as Counts;
    // A node's decision belongs to the frame that is being computed.
    const watch = <R extends Rules>(rules: R) => counting(rules, this.#counts, () => this.#run.head.number + 1);
    this.#run = new LocalRun(scenario.cluster, scenario.seed, { program }, watch);
  }

  get hash(): number {
    return this.#run.head.hash;
  }

  get tally(): Tally {
    return this.#counts;
  }

  get head(): FrameNumber {
    return this.#run.head.number;
  }

  /** Returns true if `scenario` gives the same frames as this run has computed so far. */
  continues(scenario: Scenario): boolean {
    const { seed, cluster, acts } = this.#scenario;
    if (scenario.seed !== seed || JSON.stringify(scenario.cluster) !== JSON.stringify(cluster)) return false;
    const [done, next] = [scenario.acts.slice(0, this.#done), scenario.acts[this.#done]];
    if (JSON.stringify(done) !== JSON.stringify(acts.slice(0, this.#done))) return false;
    return next === undefined || next.after >= this.head;
  }

  /** Computes the frames up to `head`, but at most `most` of them. Returns false if some are left. */
  runTo(scenario: Scenario, head: FrameNumber, most: number): boolean {
    this.#scenario = scenario;
    const run = this.#run;
    for (let made = 0; run.head.number < head; made += 1) {
      if (made === most) return false;
      const act = scenario.acts[this.#done];
      if (act !== undefined && act.after <= run.head.number) {
        this.#done += 1;
        run.act(act.command, act.at);
      } else if (run.step() === undefined) return true;
    }
    return true;
  }
}

/** Returns rules that give the same results as `rules`, and count their calls. */
function counting<R extends Rules>(rules: R, counts: Counts, frame: () => FrameNumber): R {
  const entries = Object.entries(rules) as [RuleName, AnyRule][];
  return Object.fromEntries(entries.map(([name, rule]) => [name, countingRule(name, rule, counts[name], frame)])) as unknown as R;
}

type AnyRule = (...asked: readonly unknown[]) => unknown;

function countingRule(name: RuleName, rule: AnyRule, counts: Counts[RuleName], frame: () => FrameNumber): AnyRule {
  const correctRule = ALL_RULES[name] as AnyRule;
  const refuses = REFUSES[name] as ((answer: unknown, ...asked: readonly unknown[]) => boolean) | undefined;
  return (...asked) => {
    const answer = rule(...asked);
    const now = frame();
    counts.asked.add(now);
    if (refuses?.(answer, ...asked) === true) counts.refused.add(now);
    if (rule !== correctRule && !isSame(answer, correctRule(...asked))) counts.differed.add(now);
    return answer;
  };
}

/** Compares two results of a rule, which are numbers, booleans or small plain objects. */
function isSame(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));
}
