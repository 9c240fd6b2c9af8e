/** A preset whose head, run and scenes the build has computed. Its link needs neither the reader of scenario files nor their player. */
import { assert } from '#raft';
import type { FrameNumber } from '#sim';
import type { Translation } from '../file/read.ts';
import type { Scenario } from '../scenario.ts';
import { PlayablePreset, type PresetBeats, type PresetHead } from './playable-preset.ts';

interface BuiltData extends PresetBeats {
  readonly head: Omit<PresetHead, 'zh'> & { readonly zh: readonly (readonly [string, Translation])[] };
}

/** Returns the JSON from which a `BuiltPreset` is made. */
export function writeBuiltPreset(
  { title, summary, seed, cluster, view, versus, zh }: PresetHead,
  { scenario, beats }: PresetBeats,
): string {
  const head = { title, summary, seed, cluster, ...(view && { view }), ...(versus !== undefined && { versus }), zh: [...zh] };
  return JSON.stringify({ head, scenario, beats } satisfies BuiltData);
}

/** It knows only the run with the preset's own seed. */
export class BuiltPreset extends PlayablePreset {
  readonly #data: BuiltData;
  readonly #head: PresetHead;

  constructor(text: string, json: string) {
    super(text);
    this.#data = JSON.parse(json);
    this.#head = { ...this.#data.head, zh: new Map(this.#data.head.zh) };
  }

  head(): PresetHead {
    return this.#head;
  }

  isBuiltWith(seed: number): boolean {
    return seed === this.#head.seed;
  }

  playsSeed(seed: number | undefined): boolean {
    return seed === undefined || this.isBuiltWith(seed);
  }

  scenario(seed: number | undefined): Scenario {
    assert(this.playsSeed(seed), 'a built preset has only the run with its own seed');
    return this.#data.scenario;
  }

  start(scenario: Scenario): FrameNumber | undefined {
    const isSame = JSON.stringify(this.scenario(scenario.seed)) === JSON.stringify(scenario);
    return isSame ? this.#data.beats[0]?.frame : undefined;
  }

  *playBeats(seed: number, language: string): Generator<FrameNumber, PresetBeats> {
    return { scenario: this.scenario(seed), beats: this.#data.beats.map((beat) => this.translated(beat, language)) };
  }
}
