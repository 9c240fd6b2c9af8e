/** Finds the texts and files that Learn lists. */
import { COURSE, type CourseId, courseFile, PRESETS, readScenarioFile, type ScenarioFile } from '#scenario';
import type { Language } from '#view/text';
import { chapterOf, type Explanation, FIRST_ETCD_LESSON, isReplaced } from './chapters.ts';
import { unitRunSource, unitSections } from './unit/files.ts';

export function explanationIn({ lecture, title }: Explanation, language: Language): { readonly title: string; readonly text: string } {
  const index = unitSections(lecture, 'en').findIndex(({ head }) => head === `# ${title}`);
  const section = unitSections(lecture, language)[index];
  if (section === undefined) throw new Error(`The lecture "${lecture}" has no slide "${title}".`);
  return { title: section.head.slice(2), text: section.text };
}

/** Returns the source of a run that a chapter takes from the lectures. */
export function chapterRunSource(id: string): string | undefined {
  return chapterOf({ id }) && (unitRunSource(id) ?? PRESETS.find((preset) => preset.id === id)?.text);
}

export function builtInSource(id: string): string | undefined {
  return chapterRunSource(id) ?? COURSE.find((each) => each.id === id)?.text;
}

export function builtInFile(id: string): ScenarioFile | undefined {
  const source = chapterRunSource(id);
  if (source === undefined) return courseFile(id);
  const read = readScenarioFile(source);
  return read.ok ? read.file : undefined;
}

export function etcdLessons(id: string = FIRST_ETCD_LESSON): readonly CourseId[] {
  const next = courseFile(id)?.course.next;
  return [{ kind: 'lessons', id }, ...(next === undefined ? [] : etcdLessons(next))];
}

/** Returns the challenges that no chapter lists or replaces. */
export function furtherChallenges(): readonly CourseId[] {
  const further = COURSE.filter(({ kind, id }) => kind === 'challenges' && chapterOf({ id }) === undefined && !isReplaced(id));
  return further.map(({ kind, id }) => ({ kind, id }));
}
