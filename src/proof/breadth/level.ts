/**
 * A queue of the states of one depth, in the order of their discovery. They take most of the search's memory, so they are packed as
 * integers.
 */
import type { Budget } from './budgets.ts';
import type { Ledger } from './ledger.ts';
import type { MachineState } from './machines.ts';
import type { BreadthState } from './state.ts';
import type { Steps } from './steps.ts';
import { IntList } from './trail.ts';

export class Level {
  /** The number of states that have been put into the queue, including the `taken` ones that have left it. */
  size = 0;
  taken = 0;
  readonly #numbers = new IntList();
  #at = 0;
  readonly #steps: Steps;

  constructor(steps: Steps) {
    this.#steps = steps;
  }

  put({ number, machines, flights, budget, ledger }: BreadthState): void {
    const numbers = this.#numbers;
    numbers.push(number);
    numbers.push(budget.number);
    numbers.push(ledger.number);
    for (const machine of machines) numbers.push(machine.number);
    numbers.push(flights.length);
    for (const flight of flights) numbers.push(flight);
    this.size += 1;
  }

  /** Removes and returns the next state. The queue must not be empty. */
  take(): BreadthState {
    const { budgets, ledgers, machines, first } = this.#steps;
    const numbers = this.#numbers;
    let at = this.#at;
    const number = numbers.at(at++);
    const budget = budgets.all[numbers.at(at++)] as Budget;
    const ledger = ledgers.all[numbers.at(at++)] as Ledger;
    const nodeStates: MachineState[] = [];
    while (nodeStates.length < first.machines.length) nodeStates.push(machines.states[numbers.at(at++)] as MachineState);
    const flights: number[] = [];
    for (let left = numbers.at(at++); left > 0; left--) flights.push(numbers.at(at++));
    this.#at = at;
    this.taken += 1;
    return { number, machines: nodeStates, flights, budget, ledger };
  }
}
