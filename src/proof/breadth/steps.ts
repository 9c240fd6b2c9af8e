/** What one state of the cluster leads to, choice by choice. */
import type { NodeId, Term } from '#raft';
import type { ClusterSetup } from '#sim';
import type { Bounds, Breadth } from './breadth.ts';
import { type Budget, Budgets } from './budgets.ts';
import { isDurable, isTrue } from './claims.ts';
import { type Ledger, Ledgers } from './ledger.ts';
import { type Answer, type MachineState, Machines, type Question } from './machines.ts';
import { addTo, type Prints, renamingsOf, takeFrom } from './prints.ts';
import { standingCluster } from './replay.ts';
import { type BreadthState, exchanged, losses } from './state.ts';

interface Step {
  readonly choice: Question;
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
  readonly prints: Prints;
  readonly #bounds: Bounds;
  readonly #mostFlights: number;
  /** Of the state that is looked at. */
  readonly #before: Prints;

  constructor({ voters, brokenRules, bounds, symmetric = true }: Breadth) {
    const renamings = renamingsOf(voters, symmetric);
    this.cluster = standingCluster(voters, brokenRules);
    this.machines = new Machines(this.cluster, renamings);
    this.ledgers = new Ledgers(renamings);
    this.budgets = new Budgets(renamings, voters);
    this.prints = new Int32Array(2 * renamings.length);
    this.#bounds = bounds;
    this.#mostFlights = bounds.flights ?? Number.POSITIVE_INFINITY;
    this.#before = new Int32Array(2 * renamings.length);
    const machines = Array.from({ length: voters }, (_, i) => this.machines.started(i + 1));
    this.first = { number: 0, machines, flights: [], budget: this.budgets.untouched, ledger: this.ledgers.empty };
    this.#sum(this.first);
    this.prints.set(this.#before);
  }

  /** In an order that depends on nothing but the way that has led to the state. `depth`: choices on that way. */
  *from(state: BreadthState, depth: number): Generator<Step, void> {
    this.#sum(state);
    for (const choice of this.#choicesIn(state, depth)) {
      this.choices += 1;
      const step = this.#step(state, choice);
      const many = (step.to?.flights.length ?? 0) - this.#mostFlights;
      if (many > 0) yield* this.#withLosses(step, many);
      else yield step;
    }
  }

  arrival(number: number): Question {
    return this.machines.questions[number] as Question;
  }

  #sum({ machines, flights, budget, ledger }: BreadthState): void {
    const sum = this.#before.fill(0);
    addTo(sum, budget.prints);
    addTo(sum, ledger.prints);
    for (const { prints } of machines) addTo(sum, prints);
    for (const flight of flights) addTo(sum, this.arrival(flight).prints);
  }

  /** Messages that say the same are one choice. */
  *#choicesIn({ machines, flights, budget }: BreadthState, depth: number): Generator<Question> {
    const bounds = this.#bounds;
    for (let i = 0; i < flights.length; i++) if (flights[i] !== flights[i - 1]) yield this.arrival(flights[i] as number);
    for (const { view } of machines) {
      const leads = view.state === 'StateLeader';
      if (!leads && budget.campaigns < bounds.campaigns) yield this.machines.campaign(view.id);
      if (leads && budget.asked < bounds.requests) {
        yield this.machines.request(view.id, budget.asked + 1, (budget.requests[view.id] as number) + 1);
      }
      if (budget.crashes < bounds.crashes && depth > 0) yield this.machines.crash(view.id);
    }
  }

  #step(state: BreadthState, choice: Question): Step {
    const { machines, ledger, flights } = state;
    const answer = this.machines.answer(machines[choice.node - 1] as MachineState, choice);
    const told = answer.number === 0 ? ledger : this.ledgers.after(ledger, answer.number, answer.claims);
    if (told === undefined || answer.broken || !isBorneOut(answer, ledger, machines)) return { choice, to: undefined };
    const changed = machines.with(choice.node - 1, answer.to);
    const now = this.ledgers.since(told, oldestTermOf(changed));
    const budget = this.budgets.after(state.budget, choice);
    this.prints.set(this.#before);
    addTo(this.prints, answer.change);
    if (now !== ledger) this.#exchange(ledger, now);
    if (budget !== state.budget) this.#exchange(state.budget, budget);
    return { choice, to: { machines: changed, flights: exchanged(flights, choice.number, answer.sent), budget, ledger: now } };
  }

  #exchange(before: Budget | Ledger, after: Budget | Ledger): void {
    takeFrom(this.prints, before.prints);
    addTo(this.prints, after.prints);
  }

  /** Each way to lose `many` messages. */
  *#withLosses({ choice, to }: Step, many: number): Generator<Step> {
    if (to === undefined) return;
    for (const lost of losses(to.flights, many)) {
      let { flights } = to;
      for (const flight of lost) {
        flights = exchanged(flights, flight, []);
        takeFrom(this.prints, this.arrival(flight).prints);
      }
      yield { choice, to: { ...to, flights } };
      for (const flight of lost) addTo(this.prints, this.arrival(flight).prints);
    }
  }
}

function oldestTermOf(machines: readonly MachineState[]): Term {
  let oldest = Number.POSITIVE_INFINITY;
  for (const { view } of machines) if (view.term < oldest) oldest = view.term;
  return oldest;
}

/** Whether what the others hold bears out what a machine takes for durable. */
function isBorneOut({ claims, beliefs }: Answer, { committed }: Ledger, machines: readonly MachineState[]): boolean {
  const viewOf = (id: NodeId) => (machines[id - 1] as MachineState).view;
  for (const belief of beliefs) if (!isTrue(viewOf(belief.peer), belief)) return false;
  for (const claim of claims) if (claim.type === 'commits' && claim.to > committed && !isDurable(claim, viewOf)) return false;
  return true;
}
