/** The commands and scenes of a preset with its own seed, computed at build time so that its link opens without playing its file. */
import type { ScenarioFile } from '../file/read.ts';
import type { Beat, FileRun } from '../file/run.ts';
import type { Scenario } from '../scenario.ts';

type PresetRun = Pick<FileRun, 'scenario' | 'beats'>;

export interface PlayedPreset {
  readonly scenario: Scenario;
  /** Without their texts, which the file has. */
  readonly beats: readonly Omit<Beat, 'name' | 'note'>[];
}

export function writePlayed({ scenario, beats }: PresetRun): string {
  const played: PlayedPreset = { scenario, beats: beats.map(({ name: _name, note: _note, ...beat }) => beat) };
  return JSON.stringify(played);
}

export function readPlayed(json: string): PlayedPreset {
  return JSON.parse(json);
}

export function withSceneTexts({ scenario, beats }: PlayedPreset, file: ScenarioFile): PresetRun {
  const texts = file.steps.flatMap(({ action }) => (action.type === 'beat' && action.inside === undefined ? [action] : []));
  return { scenario, beats: beats.map((beat, i) => ({ ...beat, name: texts[i]?.name ?? '', note: texts[i]?.note ?? '' })) };
}
