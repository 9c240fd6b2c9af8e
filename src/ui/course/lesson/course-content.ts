/** Finds the files that Learn lists. */
import { COURSE, type CourseId, courseFile, PRESETS, readScenarioFile, type ScenarioFile } from '#scenario';
import { chapterOf, isReplaced } from '../content/chapters/chapters.ts';
import { unitRunSource } from '../content/lectures/files.ts';

/** Returns the source of a run that a chapter takes from the lectures. */
export function chapterRunSource(id: string): string | undefined {
  return chapterOf({ id }) && (unitRunSource(id) ?? PRESETS.find((preset) => preset.id === id)?.text);
}

export function builtInSource(id: string): string | undefined {
  return chapterRunSource(id) ?? COURSE.find((each) => each.id === id)?.text;
}

const files = new Map<string, ScenarioFile | undefined>();

/** Reads each file once. */
export function builtInFile(id: string): ScenarioFile | undefined {
  if (!files.has(id)) files.set(id, readBuiltInFile(id));
  return files.get(id);
}

function readBuiltInFile(id: string): ScenarioFile | undefined {
  const source = chapterRunSource(id);
  if (source === undefined) return courseFile(id);
  const read = readScenarioFile(source);
  return read.ok ? read.file : undefined;
}

/** Returns the challenges that no chapter lists or replaces. */
export function furtherChallenges(): readonly CourseId[] {
  const further = COURSE.filter(({ kind, id }) => kind === 'challenges' && chapterOf({ id }) === undefined && !isReplaced(id));
  return further.map(({ kind, id }) => ({ kind, id }));
}
