/**
 * A budget counts the campaigns, crashes and requests that a behaviour has used, so that the search can enforce its bounds. Equal budgets
 * are the same object.
 */
import type { NodeId } from '#raft';
import { type Fingerprints, fingerprintsOf, type Renaming } from './fingerprints.ts';
import type { Choice } from './machines.ts';

export interface Budget {
  /** The budget's index in `Budgets.all`. */
  readonly number: number;
  readonly campaigns: number;
  readonly crashes: number;
  /** The number of requests that each node has received, indexed by node ID. */
  readonly requests: readonly number[];
  readonly totalRequests: number;
  readonly fingerprints: Fingerprints;
  /** A cache of the budgets that follow this one, by the type and the node of the choice. */
  readonly after: Map<string, Budget>;
}

export class Budgets {
  /** Every budget that has occurred, indexed by its number. */
  readonly all: Budget[] = [];
  readonly initial: Budget;
  readonly #renamings: readonly Renaming[];
  readonly #byText = new Map<string, Budget>();

  constructor(renamings: readonly Renaming[], members: number) {
    this.#renamings = renamings;
    this.initial = this.#budgetOf(0, 0, new Array<number>(members + 1).fill(0));
  }

  /** Returns the budget after a choice. The arrival of a message costs nothing. */
  after(budget: Budget, { type, node }: Choice): Budget {
    if (type === 'arrive') return budget;
    const key = `${type} ${node}`;
    let next = budget.after.get(key);
    if (next === undefined) {
      next = this.#spent(budget, type, node);
      budget.after.set(key, next);
    }
    return next;
  }

  #spent({ campaigns, crashes, requests }: Budget, type: Choice['type'], node: NodeId): Budget {
    if (type === 'campaign') return this.#budgetOf(campaigns + 1, crashes, requests);
    if (type === 'crash') return this.#budgetOf(campaigns, crashes + 1, requests);
    return this.#budgetOf(campaigns, crashes, requests.with(node, (requests[node] as number) + 1));
  }

  #budgetOf(campaigns: number, crashes: number, requests: readonly number[]): Budget {
    const textOf = (renaming: Renaming) => {
      const counts = requests.flatMap((count, id) => (count > 0 ? [`${renaming[id]} ${count}`] : []));
      return `spent ${campaigns} ${crashes} ${counts.sort()}`;
    };
    const text = textOf(this.#renamings[0] as Renaming);
    const known = this.#byText.get(text);
    if (known !== undefined) return known;
    const totalRequests = requests.reduce((sum, count) => sum + count, 0);
    const fingerprints = fingerprintsOf(this.#renamings, textOf);
    const budget = { number: this.all.length, campaigns, crashes, requests, totalRequests, fingerprints, after: new Map() };
    this.all.push(budget);
    this.#byText.set(text, budget);
    return budget;
  }
}
