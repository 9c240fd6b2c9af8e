/** The facts that the page needs about one preset. It needs no other preset, so a link downloads only its own. */
import type { FrameNumber, RunOptions } from '#sim';
import type { ScenarioFile } from '../file/read.ts';
import type { Beat } from '../file/run.ts';
import type { Scenario } from '../scenario.ts';

export type PresetHead = Pick<ScenarioFile, 'title' | 'summary' | 'seed' | 'cluster' | 'view' | 'versus' | 'zh'>;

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

/** Has what follows from the text of a preset's file without playing it. A subclass supplies the file's head and its runs. */
export abstract class PlayablePreset {
  protected readonly text: string;
  #namesLogsView: boolean | undefined;

  constructor(text: string) {
    this.text = text;
  }

  abstract head(): PresetHead;

  /** True if the build has computed the run with this seed, so that its scenes are known without playing it. */
  abstract isBuiltWith(seed: number): boolean;

  /** The following methods may be called only with a seed for which this is true. Undefined stands for the preset's own seed. */
  abstract playsSeed(seed: number | undefined): boolean;

  abstract scenario(seed: number | undefined, options?: RunOptions): Scenario;

  /** Returns the frame of the first scene; undefined if there is none, or if the scenario differs from the preset. */
  abstract start(scenario: Scenario, options?: RunOptions): FrameNumber | undefined;

  /** Plays the preset, and yields the frames that it has reached. */
  abstract playBeats(seed: number, language: string, options?: RunOptions): Generator<FrameNumber, PresetBeats>;

  /** Returns true if the head or a step names the view `logs`. */
  namesLogsView(): boolean {
    this.#namesLogsView ??= /^(?:view:| {2}(?:\w.*: )?view) logs\b/m.test(this.text);
    return this.#namesLogsView;
  }

  words(language: string): PresetWords {
    const head = this.head();
    const [title, summary] = this.#translate(head.title, head.summary, language);
    const names = [...this.text.matchAll(/^ {2}(?:\w.*: )?beat "([^"]*)"/gm)].map(([, name = '']) => name);
    return { title, summary, scenes: names.map((name) => this.#translate(name, '', language)[0]) };
  }

  /** Returns the text of each scene, without playing the file. */
  sceneNotes(language: string): readonly string[] {
    const scenes = [...this.text.matchAll(/^ {2}(?:\w.*: )?beat "([^"]*)": (.*)/gm)];
    return scenes.map(([, name = '', note = '']) => this.#translate(name, note, language)[1]);
  }

  protected translated(beat: Beat, language: string): Beat {
    const [name, note] = this.#translate(beat.name, beat.note, language);
    return { ...beat, name, note };
  }

  #translate(name: string, note: string, language: string): readonly [name: string, note: string] {
    return (language === 'zh' && this.head().zh.get(name)) || [name, note];
  }
}
