/** Evaluates the numbers of one run, and collects its measurements. */
import type { Frame, FrameNumber } from '#sim';
import type { Definition } from './definitions.ts';
import type { WhoIs } from './expect.ts';
import type { FileStep } from './read.ts';
import type { FileRun, Measurement } from './run-result.ts';
import { giveUp, Trouble } from './run-state.ts';

type Numeric = Exclude<Definition, { type: 'let' }>;

export class Bindings {
  /** The frame at which each name was defined. */
  readonly #frames = new Map<string, FrameNumber>();
  readonly #measurements: Measurement[] = [];

  define({ name }: Definition, frame: FrameNumber): void {
    this.#frames.set(name, frame);
  }

  evaluate({ name, quantity }: Numeric, frame: Frame, who: WhoIs): number {
    // An `unless` step may have skipped a definition.
    for (const used of quantity.uses) if (!this.#frames.has(used)) giveUp('undefined-name', used);
    const value = quantity.value(frame, who);
    return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? value : giveUp('overflow', name);
  }

  measure(step: Numeric, frame: Frame, who: WhoIs, isReached = true): void {
    const from = Math.max(0, ...step.quantity.uses.map((name) => this.#frames.get(name) ?? 0));
    this.#measurements.push({ name: step.name, value: this.evaluate(step, frame, who), from, frame: frame.number, isReached });
  }

  /** Returns all measurements. `remaining` are the steps that were not taken; a duration among them gets its value at the last frame. */
  finish(remaining: readonly FileStep[], last: Frame, who: WhoIs): Pick<FileRun, 'measures' | 'openMeasures'> {
    const openMeasures: string[] = [];
    for (const { action } of remaining) {
      if (action.type === 'let' || action.type === 'let-number') this.#frames.delete(action.name);
      if (action.type === 'measure' && action.quantity.starts.every((name) => this.#frames.has(name))) openMeasures.push(action.name);
      try {
        if (action.type === 'measure' && action.quantity.isTime) this.measure(action, last, who, false);
      } catch (error) {
        // A duration that has not started has no lower bound.
        if (!(error instanceof Trouble)) throw error;
      }
    }
    return { measures: this.#measurements, openMeasures };
  }
}
