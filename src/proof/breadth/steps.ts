/** Computes the successors of a state of the cluster, one choice at a time. A choice is an arrival, a campaign, a request or a crash. */
import type { NodeId, Term } from '#raft';
import type { ClusterSetup } from '#sim';
import type { Bounds, Breadth } from './breadth.ts';
import { type Budget, Budgets } from './budgets.ts';
import { isBeliefTrue, isDurable } from './claims.ts';
import { addTo, type Fingerprints, renamingsOf, subtractFrom } from './fingerprints.ts';
import { type Ledger, Ledgers } from './ledger.ts';
import { type Choice, type MachineState, Machines, type NodeTransition } from './machines.ts';
import { untimedCluster } from './replay.ts';
import { type BreadthState, lossCombinations, replaceFlights } from './state.ts';

interface BreadthStep {
  readonly choice: Choice;
  /** The next state, or undefined if the checks of the single nodes and the ledger show a violation. */
  readonly to: Omit<BreadthState, 'number'> | undefined;
}

export class Steps {
  readonly cluster: ClusterSetup;
  readonly first: BreadthState;
  readonly machines: Machines;
  readonly ledgers: Ledgers;
  readonly budgets: Budgets;
  /** The number of choices tried so far, in all states together. */
  choices = 0;
  /** The fingerprints of the state that the latest step leads to. The next step overwrites them. */
  readonly fingerprints: Fingerprints;
  readonly #bounds: Bounds;
  readonly #maxFlights: number;
  /** The fingerprints of the state that is being expanded. */
  readonly #before: Fingerprints;

  constructor({ voters, brokenRules, bounds, symmetric = true }: Breadth) {
    const renamings = renamingsOf(voters, symmetric);
    this.cluster = untimedCluster(voters, brokenRules);
    this.machines = new Machines(this.cluster, renamings);
    this.ledgers = new Ledgers(renamings);
    this.budgets = new Budgets(renamings, voters);
    this.fingerprints = new Int32Array(2 * renamings.length);
    this.#bounds = bounds;
    this.#maxFlights = bounds.flights ?? Number.POSITIVE_INFINITY;
    this.#before = new Int32Array(2 * renamings.length);
    const machines = Array.from({ length: voters }, (_, i) => this.machines.started(i + 1));
    this.first = { number: 0, machines, flights: [], budget: this.budgets.initial, ledger: this.ledgers.empty };
    this.#sum(this.first);
    this.fingerprints.set(this.#before);
  }

  /** Yields the steps from a state that is `depth` choices deep. Their order depends only on the path that has led to the state. */
  *from(state: BreadthState, depth: number): Generator<BreadthStep, void> {
    this.#sum(state);
    for (const choice of this.#choicesIn(state, depth)) {
      this.choices += 1;
      const step = this.#step(state, choice);
      const excess = (step.to?.flights.length ?? 0) - this.#maxFlights;
      if (excess > 0) yield* this.#withLosses(step, excess);
      else yield step;
    }
  }

  arrival(number: number): Choice {
    return this.machines.choices[number] as Choice;
  }

  #sum({ machines, flights, budget, ledger }: BreadthState): void {
    const sum = this.#before.fill(0);
    addTo(sum, budget.fingerprints);
    addTo(sum, ledger.fingerprints);
    for (const { fingerprints } of machines) addTo(sum, fingerprints);
    for (const flight of flights) addTo(sum, this.arrival(flight).fingerprints);
  }

  /** Yields the choices that the bounds allow. Equal messages are a single choice. */
  *#choicesIn({ machines, flights, budget }: BreadthState, depth: number): Generator<Choice> {
    const bounds = this.#bounds;
    for (let i = 0; i < flights.length; i++) if (flights[i] !== flights[i - 1]) yield this.arrival(flights[i] as number);
    for (const { view } of machines) {
      const leads = view.state === 'StateLeader';
      if (!leads && budget.campaigns < bounds.campaigns) yield this.machines.campaign(view.id);
      if (leads && budget.totalRequests < bounds.requests) {
        yield this.machines.request(view.id, budget.totalRequests + 1, (budget.requests[view.id] as number) + 1);
      }
      if (budget.crashes < bounds.crashes && depth > 0) yield this.machines.crash(view.id);
    }
  }

  #step(state: BreadthState, choice: Choice): BreadthStep {
    const { machines, ledger, flights } = state;
    const transition = this.machines.transition(machines[choice.node - 1] as MachineState, choice);
    const recorded = transition.claimsNumber === 0 ? ledger : this.ledgers.after(ledger, transition.claimsNumber, transition.claims);
    if (recorded === undefined || transition.broken || !isConfirmedByPeers(transition, ledger, machines)) return { choice, to: undefined };
    const changed = machines.with(choice.node - 1, transition.to);
    const pruned = this.ledgers.prune(recorded, oldestTermOf(changed));
    const budget = this.budgets.after(state.budget, choice);
    this.fingerprints.set(this.#before);
    addTo(this.fingerprints, transition.change);
    if (pruned !== ledger) this.#exchange(ledger, pruned);
    if (budget !== state.budget) this.#exchange(state.budget, budget);
    return { choice, to: { machines: changed, flights: replaceFlights(flights, choice.number, transition.sent), budget, ledger: pruned } };
  }

  #exchange(before: Budget | Ledger, after: Budget | Ledger): void {
    subtractFrom(this.fingerprints, before.fingerprints);
    addTo(this.fingerprints, after.fingerprints);
  }

  /** Yields the step once for each way to lose `excess` of the messages in flight. */
  *#withLosses({ choice, to }: BreadthStep, excess: number): Generator<BreadthStep> {
    if (to === undefined) return;
    for (const lost of lossCombinations(to.flights, excess)) {
      let { flights } = to;
      for (const flight of lost) {
        flights = replaceFlights(flights, flight, []);
        subtractFrom(this.fingerprints, this.arrival(flight).fingerprints);
      }
      yield { choice, to: { ...to, flights } };
      for (const flight of lost) addTo(this.fingerprints, this.arrival(flight).fingerprints);
    }
  }
}

function oldestTermOf(machines: readonly MachineState[]): Term {
  let oldest = Number.POSITIVE_INFINITY;
  for (const { view } of machines) if (view.term < oldest) oldest = view.term;
  return oldest;
}

/** Returns true if the other nodes' disks hold the entries that the transition's node believes to be replicated or committed. */
function isConfirmedByPeers({ claims, beliefs }: NodeTransition, { committed }: Ledger, machines: readonly MachineState[]): boolean {
  const viewOf = (id: NodeId) => (machines[id - 1] as MachineState).view;
  for (const belief of beliefs) if (!isBeliefTrue(viewOf(belief.peer), belief)) return false;
  for (const claim of claims) if (claim.type === 'commits' && claim.to > committed && !isDurable(claim, viewOf)) return false;
  return true;
}
