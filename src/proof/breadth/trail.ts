/** Where states came from, and those of one depth: whole numbers, packed. */

/** A list of whole numbers that grows. */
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

  at(place: number): number {
    return this.#values[place] as number;
  }

  set(place: number, value: number): void {
    this.#values[place] = value;
  }

  /** A copy of no more than there is. */
  packed(): Int32Array<ArrayBuffer> {
    return this.#values.slice(0, this.length);
  }
}

/** For each state, in the order found, the state and the choice that led to it first. State 0 is the first. */
export class Trail {
  readonly #from = new IntList();
  readonly #choice = new IntList();

  constructor() {
    this.add(0, 0);
  }

  /** Gives the number of the new state. */
  add(from: number, choice: number): number {
    this.#from.push(from);
    this.#choice.push(choice);
    return this.#from.length - 1;
  }

  /** The choices that lead to a state. */
  to(state: number): readonly number[] {
    const choices: number[] = [];
    for (let at = state; at > 0; at = this.#from.at(at)) choices.unshift(this.#choice.at(at));
    return choices;
  }
}
