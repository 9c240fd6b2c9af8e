/** The lectures and the task sheet of the built-in unit "Raft in two weeks". */
import { type UnitSection, unitRunSource, unitSections } from '#ui/kit/unit.ts';
import type { Language } from '#view/text';
import { EMPTY_LECTURE, type Lecture, type Part } from '../lecture/lecture.ts';

/** The lectures that Teach lists. `lecture-1` and `lecture-2` are those of 1.0, and keep their parts for their links. */
export const UNIT_LECTURES = ['elections', 'safety', 'practice'] as const;

function readPart({ head, text, notes, story }: UnitSection): Part {
  const common = { notes, ...(story !== undefined && { story }) };
  if (head.startsWith('#')) return { type: 'slide', title: head.slice(2), text, ...common };
  const [, type, id = ''] = head.split(' ');
  if (type === 'experiment') return { type, title: text, experiment: id, ...common };
  return { type, id, ...common, ...(type === 'own' && { source: unitRunSource(id) }) } as Part;
}

/** Names are part of links, so they never change. */
export function unitLecture(name: string, language: Language): Lecture | undefined {
  const [first, ...parts] = unitSections(name, language).map(readPart);
  return first?.type === 'slide' ? { ...EMPTY_LECTURE, title: first.title, text: first.text, notes: first.notes ?? '', parts } : undefined;
}

/** Returns the title of a listed lecture without its prefix, such as "Raft 2:". */
export function topicOf({ title }: Lecture): string {
  return title.replace(/^.*?[:：]\s*/, '');
}
