/** The names, writes and mode that the earlier steps of a file have set up for a faulty step. */
import { LIMITS, NEW_CLUSTER } from '#sim';
import { Definitions } from '../file/definitions.ts';
import { type FileProblem, FileTrouble } from '../file/problem.ts';
import { readScenarioFile } from '../file/read.ts';

/** A typing error is compared with this many of the latest names. */
const RECENT_NAMES = 20;
const PREFIXES = /^(?:(?:only|when|unless|after|past|at|step)\b(?:[^":]|"[^"]*")*:\s*)*/;

/** Describes the file as if all advice so far had been followed. Nothing is simulated, so nodes are known only as they are written. */
export class StepContext {
  readonly #definitions = new Definitions();
  readonly #parameters: ReadonlyMap<string, string>;
  readonly #labels: ReadonlySet<string>;
  /** The question that a `choice` would belong to. */
  #question: string | undefined;
  readonly names = this.#definitions.names;
  readonly writes: { readonly key: string; readonly value: string; readonly node: string }[] = [];
  /** The client's requests as they are written, in the order in which `answered` counts them. */
  readonly requests: string[] = [];
  readonly crashed = new Set<string>();
  readonly paused = new Set<string>();
  readonly isolated = new Set<string>();
  machines: number;
  isManual = false;
  /** The names that were given to a leader, in order. */
  readonly leaderNames: string[] = [];
  /** The faulty line as it was typed, which has the capitals of its keys and values. */
  typed = '';

  /** `head` is the file without its steps. */
  constructor(head: string, labels: readonly string[], machines: number = NEW_CLUSTER.voters) {
    const declared = [...head.matchAll(/(\$\w+)[ :=]+(\d[\w.]*)/g)].map(([, name = '', value = '']) => [name, value] as const);
    this.#parameters = new Map([['$heartbeat', '50ms'], ...declared]);
    this.#labels = new Set(labels);
    this.machines = machines;
    for (const label of labels) this.names.add(label);
  }

  get nodes(): readonly string[] {
    return Array.from({ length: Math.min(this.machines, LIMITS.machines) }, (_, index) => `${index + 1}`);
  }

  /** Moves past a step. */
  follow(step: string): void {
    const action = this.#withValues(step).replace(PREFIXES, '');
    const [verb, argument = ''] = action.split(/\s+/);
    if (verb === 'let') this.#define(action.slice(verb.length));
    if (verb === 'manual') this.isManual = argument === 'on';
    if (verb === 'add-machine') this.machines += 1;
    if (/^(?:put|get|delete|cas) /.test(action)) this.requests.push(action.replace(/\s*=\s*/, ' = '));
    if (verb === 'crash') this.crashed.add(argument);
    if (verb === 'restart') this.crashed.delete(argument);
    if (verb === 'pause') this.paused.add(argument);
    if (verb === 'resume') this.paused.delete(argument);
    if (verb === 'isolate') this.isolated.add(argument);
    if (action === 'heal' || action === 'heal-all') this.isolated.clear();
    if (verb === 'ask') this.#question = action.endsWith('"') ? 'ask "?"' : 'ask "?": n == leader';
    if (verb === 'scene' || verb === 'beat') this.#question = undefined;
    const [, key, value = '', node = ''] = /^put\s+([^\s=]+)\s*=\s*("[^"]*"|\S+)\s+at\s+(\S+)$/.exec(action) ?? [];
    if (key !== undefined) this.writes.push({ key, value, node });
  }

  /** Returns the first error that the steps would have here. The real reader checks them, in a small file of their own. */
  problemIn(steps: readonly string[]): FileProblem | undefined {
    const written = steps.map((step) => this.#withValues(step));
    const mentioned = (written.join(' ').match(/\w+/g) ?? []).filter((word) => this.names.has(word));
    const names = new Set([...[...this.names].slice(-RECENT_NAMES), ...mentioned]);
    const definitions = [...names]
      .filter((name) => /^[a-z]\w*$/.test(name))
      .map((name) => `let ${name} = ${this.names.numbers.has(name) ? '(0)' : 1}`);
    const question = this.#question !== undefined && written[0]?.startsWith('choice') ? [this.#question] : [];
    const before = ['scenario: probe', 'steps:', ...[...definitions, ...question].map((line) => ` ${line}`)];
    // The lines after the steps complete a question, an instruction or a view.
    const after = ['choice "1st" correct', 'choice "2nd" wrong', 'heal', 'scene ""'];
    const read = readScenarioFile([...before, ...[...written, ...after].map((line) => ` ${line}`)].join('\n'));
    const problems = read.ok ? [] : read.problems;
    return problems.find(({ line, code }) => line > before.length && line <= before.length + steps.length && code !== 'no-such-view');
  }

  /** Replaces an experiment's parameters and the labels of given logs, which the small file lacks. */
  #withValues(step: string): string {
    return step.replace(/\$\w+|(?<!\w)\(\w+\)/g, (word) => (this.#labels.has(word) ? '1' : (this.#parameters.get(word) ?? word)));
  }

  #define(text: string): void {
    try {
      const definition = this.#definitions.read('let', text, 1);
      if (definition.type === 'let' && definition.node.type === 'leader') this.leaderNames.push(definition.name);
    } catch (error) {
      if (!(error instanceof FileTrouble)) throw error;
    }
  }
}
