/** The library of scenarios, in the reader's language. It is fetched when the first title is wanted that the first page does not have. */
import { type ChapterName, courseFile, LISTED_PRESETS, type PresetWords, presetSource, saidIn } from '#scenario';
import { loadedPreset, providePresets } from '#session';
import type { Catalogue } from '#view/text';

providePresets(presetSource);

/** A scenario that is no preset goes by its own name. */
export function scenarioWords({ screen, language }: Catalogue, name: string): PresetWords {
  const lesson = courseFile(name);
  const title =
    lesson === undefined ? (name === 'own-raft' ? screen.ownRun : name || screen.untitled) : saidIn(lesson.title, lesson, language);
  return loadedPreset(name)?.words(language) ?? { title, summary: '', scenes: [] };
}

export interface Listed extends PresetWords {
  readonly id: string;
  readonly chapter: ChapterName;
}

/** All presets, by chapter. */
export function listedScenarios(text: Catalogue): readonly Listed[] {
  return LISTED_PRESETS.map(({ id, chapter }) => ({ id, chapter, ...scenarioWords(text, id) }));
}
