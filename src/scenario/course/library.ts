/** The course: lessons, challenges and misconceptions, each a scenario file in the folder of its kind, in the order of their names. */
import { readScenarioFile, type ScenarioFile } from '../file/read.ts';
import { TEXTS } from './texts.ts';

export const COURSE_KINDS = ['lessons', 'challenges', 'misconceptions'] as const;
type CourseKind = (typeof COURSE_KINDS)[number];

/** Identifies an item to open: a file of the course, an exercise or a round of decisions by its number, the harm of a mistake, or a user's own lesson. */
export interface CourseId {
  readonly id: string;
  readonly kind: CourseKind | 'practice' | 'decide' | 'harm';
  /** The text of a user's own lesson or challenge. Absent for the built-in course. */
  readonly source?: string;
}

interface CourseText {
  /** Its file is named like it. Part of links: it never changes. */
  readonly id: string;
  readonly kind: CourseKind;
  readonly text: string;
}

export const COURSE: readonly CourseText[] = Object.entries(TEXTS)
  .map(([path, text]) => {
    const [, folder = '', id = ''] = /^\.\/(\w+)\/(.+)\.raft$/.exec(path) ?? [];
    return { id, kind: COURSE_KINDS.find((kind) => kind === folder) ?? 'lessons', text };
  })
  .sort((a, b) => (a.id < b.id ? -1 : 1));

const files = new Map<string, ScenarioFile>();

/** Undefined: there is no such lesson, challenge or misconception. */
export function courseFile(id: string): ScenarioFile | undefined {
  const found = files.get(id) ?? readCourseFile(id);
  if (found !== undefined) files.set(id, found);
  return found;
}

function readCourseFile(id: string): ScenarioFile | undefined {
  const text = COURSE.find((each) => each.id === id)?.text;
  const read = text === undefined ? undefined : readScenarioFile(text);
  if (read?.ok === false) throw new Error(`${id}.raft, line ${read.problems[0]?.line}: ${read.problems[0]?.code}`);
  return read?.file;
}
