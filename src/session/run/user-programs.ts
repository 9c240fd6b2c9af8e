/** The users' programs that a session has been told to run. No other source is ever run: a scenario only names one by its `code`. */
import type { Program, ProgramCode, ProgramLoader } from '#node';
import { recordRun, type Scenario } from '#scenario';
import type { LiveRun } from './live-run.ts';

export class UserPrograms {
  readonly #programs = new WeakMap<ProgramCode, Program>();
  #recorded: { readonly of: Scenario; readonly head: number; readonly scenario: Scenario } | undefined;

  /** Returns the scenario with a `code` that stands for `program`. */
  add(scenario: Scenario, program: Program, digest: number): Scenario {
    const code = { digest };
    this.#programs.set(code, program);
    return { ...scenario, cluster: { ...scenario.cluster, code } };
  }

  loader(fallback: ProgramLoader): ProgramLoader {
    return async (need) => (need?.code && this.#programs.get(need.code)) ?? fallback(need);
  }

  /** Returns the run's scenario, with a recording in place of a user's program. `mayLag`: a recording that ends earlier will do. */
  portable(run: LiveRun, mayLag: boolean): Scenario {
    const [of, head, known] = [run.scenario(), run.head(), this.#recorded];
    if (of.cluster.code?.digest === undefined) return of;
    if (known?.of === of && (mayLag || known.head === head)) return known.scenario;
    this.#recorded = { of, head, scenario: recordRun(of, run.frames().upTo(head)) };
    return this.#recorded.scenario;
  }
}
