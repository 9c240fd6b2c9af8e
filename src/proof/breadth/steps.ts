/** What one state of the cluster leads to, choice by choice. */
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
  /** Undefined: a property is broken there, as far as machines apart and a ledger can say. */
  readonly to: Omit<BreadthState, 'number'> | undefined;
}

export class Steps {
  readonly cluster: ClusterSetup;
  readonly first: BreadthState;
  readonly machines: Machines;
  readonly ledgers: Ledgers;
  readonly budgets: Budgets;
  /** Choices tried, in all states looked at. */
  choices = 0;
  /** Fingerprints of the state that the newest step leads to. */
  readonly fingerprints: Fingerprints;
  readonly #bounds: Bounds;
  readonly #maxFlights: number;
  /** Of the state that is looked at. */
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

  /** In an order that depends on nothing but the way that has led to the state. `depth`: choices on that way. */
  *from(state: BreadthState, depth: number): Generator<BreadthStep, void> {
    this.#sum(state);
    for (const choice of this.#choicesIn(state, depth)) {
      this.choices += 1;
      const step = this.#step(state, choice);
      const many = (step.to?.flights.length ?? 0) - this.#maxFlights;
      if (many > 0) yield* this.#withLosses(step, many);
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

  /** Messages that say the same are one choice. */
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
    const answer = this.machines.transition(machines[choice.node - 1] as MachineState, choice);
    const told = answer.claimsNumber === 0 ? ledger : this.ledgers.after(ledger, answer.claimsNumber, answer.claims);
    if (told === undefined || answer.broken || !isConfirmedByPeers(answer, ledger, machines)) return { choice, to: undefined };
    const changed = machines.with(choice.node - 1, answer.to);
    const now = this.ledgers.prune(told, oldestTermOf(changed));
    const budget = this.budgets.after(state.budget, choice);
    this.fingerprints.set(this.#before);
    addTo(this.fingerprints, answer.change);
    if (now !== ledger) this.#exchange(ledger, now);
    if (budget !== state.budget) this.#exchange(state.budget, budget);
    return { choice, to: { machines: changed, flights: replaceFlights(flights, choice.number, answer.sent), budget, ledger: now } };
  }

  #exchange(before: Budget | Ledger, after: Budget | Ledger): void {
    subtractFrom(this.fingerprints, before.fingerprints);
    addTo(this.fingerprints, after.fingerprints);
  }

  /** Each way to lose `many` messages. */
  *#withLosses({ choice, to }: BreadthStep, many: number): Generator<BreadthStep> {
    if (to === undefined) return;
    for (const lost of lossCombinations(to.flights, many)) {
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

/** Whether what the others hold bears out what a machine takes for durable. */
function isConfirmedByPeers({ claims, beliefs }: NodeTransition, { committed }: Ledger, machines: readonly MachineState[]): boolean {
  const viewOf = (id: NodeId) => (machines[id - 1] as MachineState).view;
  for (const belief of beliefs) if (!isBeliefTrue(viewOf(belief.peer), belief)) return false;
  for (const claim of claims) if (claim.type === 'commits' && claim.to > committed && !isDurable(claim, viewOf)) return false;
  return true;
}
