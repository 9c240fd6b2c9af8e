/** The states of one depth, in the order found, packed: they are most of what a search holds. */
import type { Budget } from './budgets.ts';
import type { Ledger } from './ledger.ts';
import type { MachineState } from './machines.ts';
import type { BreadthState } from './state.ts';
import type { Steps } from './steps.ts';
import { IntList } from './trail.ts';

export class Level {
  /** States put there, and those taken again. */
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

  /** The next one; there must be one. */
  take(): BreadthState {
    const { budgets, ledgers, machines, first } = this.#steps;
    const numbers = this.#numbers;
    let at = this.#at;
    const number = numbers.at(at++);
    const budget = budgets.all[numbers.at(at++)] as Budget;
    const ledger = ledgers.all[numbers.at(at++)] as Ledger;
    const held: MachineState[] = [];
    while (held.length < first.machines.length) held.push(machines.states[numbers.at(at++)] as MachineState);
    const flights: number[] = [];
    for (let left = numbers.at(at++); left > 0; left--) flights.push(numbers.at(at++));
    this.#at = at;
    this.taken += 1;
    return { number, machines: held, flights, budget, ledger };
  }
}
