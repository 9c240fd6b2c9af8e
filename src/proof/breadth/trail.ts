/** Compact storage for the breadth-first search: a list of integers, and the path to each state. */

/** A growing list of 32-bit integers. */
export class IntList {
  length = 0;
  #values = new Int32Array(1_024);

  push(value: number): void {
    if (this.length === this.#values.length) {
      const more = new Int32Array(2 * this.length);
      more.set(this.#values);
      this.#values = more;
    }
    this.#values[this.length++] = value;
  }

  at(index: number): number {
    return this.#values[index] as number;
  }

  set(index: number, value: number): void {
    this.#values[index] = value;
  }

  /** Returns a copy of the values, without the spare capacity. */
  packed(): Int32Array<ArrayBuffer> {
    return this.#values.slice(0, this.length);
  }
}

/** Records, for each state, the state and the choice that first led to it. State 0 is the initial state. */
export class Trail {
  readonly #from = new IntList();
  readonly #choice = new IntList();

  constructor() {
    this.add(0, 0);
  }

  /** Records a new state, and returns its number. */
  add(from: number, choice: number): number {
    this.#from.push(from);
    this.#choice.push(choice);
    return this.#from.length - 1;
  }

  /** Returns the numbers of the choices that lead from the initial state to `state`. */
  to(state: number): readonly number[] {
    const choices: number[] = [];
    for (let at = state; at > 0; at = this.#from.at(at)) choices.unshift(this.#choice.at(at));
    return choices;
  }
}
