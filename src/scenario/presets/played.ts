/** The commands and scenes of a preset with its own seed, computed at build time so that its link opens without playing its file. */
import type { ScenarioFile } from '../file/read.ts';
import type { Beat, FileRun } from '../file/run.ts';
import type { Scenario } from '../scenario.ts';
import { PLAYED } from './played-table.ts';

type PresetRun = Pick<FileRun, 'scenario' | 'beats'>;

interface PlayedPreset {
  readonly scenario: Scenario;
  /** Without their texts, which the file has. */
  readonly beats: readonly Omit<Beat, 'name' | 'note'>[];
}

export function writePlayed({ scenario, beats }: PresetRun): string {
  const played: PlayedPreset = { scenario, beats: beats.map(({ name: _name, note: _note, ...beat }) => beat) };
  return JSON.stringify(played);
}

export function readPlayed(file: ScenarioFile, json: string): PresetRun {
  const { scenario, beats }: PlayedPreset = JSON.parse(json);
  const texts = file.steps.flatMap(({ action }) => (action.type === 'beat' && action.inside === undefined ? [action] : []));
  return { scenario, beats: beats.map((beat, i) => ({ ...beat, name: texts[i]?.name ?? '', note: texts[i]?.note ?? '' })) };
}

/** Returns undefined if the file has to be played. */
export function playedPreset(file: ScenarioFile, seed: number = file.seed): PresetRun | undefined {
  const json = seed === file.seed ? PLAYED[file.name] : undefined;
  return json === undefined ? undefined : readPlayed(file, json);
}
