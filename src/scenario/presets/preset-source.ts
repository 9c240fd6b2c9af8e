/** A preset that reads and plays its file, with any seed. */
import type { FrameNumber, RunOptions } from '#sim';
import { readScenarioFile, type ScenarioFile } from '../file/read.ts';
import { type Beat, firstSceneFrame, playScenarioFile, scenarioOfFile } from '../file/run.ts';
import type { Scenario } from '../scenario.ts';
import { PlayablePreset, type PresetBeats } from './playable-preset.ts';
import { type PlayedPreset, readPlayed, withSceneTexts } from './played.ts';

/** A cached run is valid only for the program that produced it. */
interface CachedRun extends RunOptions {
  readonly scenario: Scenario;
}

/** The most runs with other seeds that are cached. Links, sharing and reseeding ask for the same few repeatedly. */
const MAX_RESEEDED = 32;

export class PresetSource extends PlayablePreset {
  readonly #id: string;
  readonly #played: string | undefined;
  #file: ScenarioFile | undefined;
  #head: ScenarioFile | undefined;
  /** By seed, oldest first. The key of the preset's own seed is undefined. */
  readonly #runs = new Map<number | undefined, CachedRun>();

  /** `played`: the run with the preset's own seed, if the build has computed it (played.ts). */
  constructor(id: string, text: string, played: string | undefined) {
    super(text);
    this.#id = id;
    this.#played = played;
  }

  file(): ScenarioFile {
    this.#file ??= this.#read(this.text);
    return this.#file;
  }

  /** Returns the file without its steps, which takes a third of the time to read. */
  head(): ScenarioFile {
    this.#head ??= this.#read(this.text.replace(/^steps:\n(?: {2}.*\n)*/m, ''));
    return this.#head;
  }

  isBuiltWith(seed: number): boolean {
    return seed === this.head().seed && this.#played !== undefined;
  }

  playsSeed(): boolean {
    return true;
  }

  /** Returns the run with `seed`, or with the preset's own. Throws if the preset needs `options.program` and that is missing. */
  scenario(seed: number | undefined, options: RunOptions = {}): Scenario {
    const head = this.head();
    const program = head.cluster.etcd || head.cluster.algorithm !== undefined ? options.program : undefined;
    const cached = this.#runs.get(seed);
    if (cached !== undefined && cached.program === program) return cached.scenario;
    const scenario =
      this.#playedWith(seed ?? head.seed)?.scenario ?? scenarioOfFile({ ...this.file(), seed: seed ?? head.seed }, { program });
    this.#runs.set(seed, { scenario, program });
    const seeds = [...this.#runs.keys()].filter((each) => each !== undefined);
    if (seeds.length > MAX_RESEEDED) this.#runs.delete(seeds[0]);
    return scenario;
  }

  start(scenario: Scenario, options?: RunOptions): FrameNumber | undefined {
    const { seed } = scenario;
    if (JSON.stringify(this.scenario(seed === this.head().seed ? undefined : seed, options)) !== JSON.stringify(scenario)) return undefined;
    return this.#playedWith(seed)?.beats[0]?.frame ?? firstSceneFrame({ ...this.file(), seed }, options);
  }

  /** With another seed, the scenes end at the first expectation that fails. */
  *playBeats(seed: number, language: string, options?: RunOptions): Generator<FrameNumber, PresetBeats> {
    const translate = (beat: Beat): Beat => this.translated(beat, language);
    const played = this.#playedWith(seed);
    if (played !== undefined) return { ...played, beats: withSceneTexts(played, this.file()).beats.map(translate) };
    // Reading the file has already taken a slice of time.
    yield 0;
    const { scenario, beats, expectations } = yield* playScenarioFile({ ...this.file(), seed }, options);
    const end = expectations.find(({ ok }) => !ok)?.frame ?? Number.POSITIVE_INFINITY;
    return { scenario, beats: beats.filter(({ frame }) => frame < end).map(translate) };
  }

  /** Needs only the head, so a link with the preset's own seed is shown before the steps are read. */
  #playedWith(seed: number): PlayedPreset | undefined {
    return this.isBuiltWith(seed) ? readPlayed(this.#played as string) : undefined;
  }

  #read(text: string): ScenarioFile {
    const read = readScenarioFile(text);
    if (!read.ok) throw new Error(`${this.#id}.raft, line ${read.problems[0]?.line}: ${read.problems[0]?.code}`);
    return read.file;
  }
}
