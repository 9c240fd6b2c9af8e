/** One preset's file, with everything that follows from it. It needs no other preset, so a link downloads only its own. */
import type { FrameNumber, RunOptions } from '#sim';
import { readScenarioFile, type ScenarioFile } from '../file/read.ts';
import { type Beat, firstSceneFrame, playScenarioFile, scenarioOfFile } from '../file/run.ts';
import type { Scenario } from '../scenario.ts';
import { type PlayedPreset, readPlayed, withSceneTexts } from './played.ts';

export interface PresetWords {
  readonly title: string;
  readonly summary: string;
  /** The names of its scenes. */
  readonly scenes: readonly string[];
}

export interface PresetBeats {
  /** The preset's run, with the requested seed. */
  readonly scenario: Scenario;
  /** In the order of the file. */
  readonly beats: readonly Beat[];
}

/** A cached run is valid only for the program that produced it. */
interface CachedRun extends RunOptions {
  readonly scenario: Scenario;
}

/** The most runs with other seeds that are cached. Links, sharing and reseeding ask for the same few repeatedly. */
const MAX_RESEEDED = 32;

export class PresetSource {
  readonly #id: string;
  readonly #text: string;
  readonly #played: string | undefined;
  #file: ScenarioFile | undefined;
  #head: ScenarioFile | undefined;
  #namesLogsView: boolean | undefined;
  /** By seed, oldest first. The key of the preset's own seed is undefined. */
  readonly #runs = new Map<number | undefined, CachedRun>();

  /** `played`: the run with the preset's own seed, if the build has computed it (played.ts). */
  constructor(id: string, text: string, played: string | undefined) {
    this.#id = id;
    this.#text = text;
    this.#played = played;
  }

  file(): ScenarioFile {
    this.#file ??= this.#read(this.#text);
    return this.#file;
  }

  /** Returns the file without its steps, which takes a third of the time to read. */
  head(): ScenarioFile {
    this.#head ??= this.#read(this.#text.replace(/^steps:\n(?: {2}.*\n)*/m, ''));
    return this.#head;
  }

  /** Returns true if the head or a step names the view `logs`. */
  namesLogsView(): boolean {
    this.#namesLogsView ??= /^(?:view:| {2}(?:\w.*: )?view) logs\b/m.test(this.#text);
    return this.#namesLogsView;
  }

  words(language: string): PresetWords {
    const head = this.head();
    const [title, summary] = this.#translate(head.title, head.summary, language);
    const names = [...this.#text.matchAll(/^ {2}(?:\w.*: )?beat "([^"]*)"/gm)].map(([, name = '']) => name);
    return { title, summary, scenes: names.map((name) => this.#translate(name, '', language)[0]) };
  }

  /** Returns the text of each scene, without playing the file. */
  sceneNotes(language: string): readonly string[] {
    const scenes = [...this.#text.matchAll(/^ {2}(?:\w.*: )?beat "([^"]*)": (.*)/gm)];
    return scenes.map(([, name = '', note = '']) => this.#translate(name, note, language)[1]);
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

  /** Returns the frame of the first scene; undefined if there is none, or if the scenario differs from the preset. */
  start(scenario: Scenario, options?: RunOptions): FrameNumber | undefined {
    const { seed } = scenario;
    if (JSON.stringify(this.scenario(seed === this.head().seed ? undefined : seed, options)) !== JSON.stringify(scenario)) return undefined;
    return this.#playedWith(seed)?.beats[0]?.frame ?? firstSceneFrame({ ...this.file(), seed }, options);
  }

  /** Plays the preset, and yields the frames that it has reached. With another seed, the scenes end at the first expectation that fails. */
  *playBeats(seed: number, language: string, options?: RunOptions): Generator<FrameNumber, PresetBeats> {
    const translate = (beat: Beat): Beat => {
      const [name, note] = this.#translate(beat.name, beat.note, language);
      return { ...beat, name, note };
    };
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
    return seed === this.head().seed && this.#played !== undefined ? readPlayed(this.#played) : undefined;
  }

  #translate(name: string, note: string, language: string): readonly [name: string, note: string] {
    return (language === 'zh' && this.head().zh.get(name)) || [name, note];
  }

  #read(text: string): ScenarioFile {
    const read = readScenarioFile(text);
    if (!read.ok) throw new Error(`${this.#id}.raft, line ${read.problems[0]?.line}: ${read.problems[0]?.code}`);
    return read.file;
  }
}
