/**
 * The built-in unit "Raft in two weeks". Its lectures and its task sheet are the files `NAME.LANGUAGE.md` in this folder.
 * There, `# TITLE` starts a slide, `@ TYPE ID` is another part, and lines that start with `>` are speaker notes.
 * The line under an experiment is its title, and `@ own ID` plays `runs/ID.raft`.
 * A question in a run may have an empty scene of its own, so that the scene before it keeps its marks and its picture in the handout.
 */
import type { Language } from '#view/text';
import { EMPTY_LECTURE, type Lecture, type Part } from '../lecture/lecture.ts';

const FILES = import.meta.glob<string>(['./*.md', './runs/*.raft'], { query: '?raw', import: 'default', eager: true });

/** The lectures that Teach lists. `lecture-1` and `lecture-2` are those of 1.0, and stay unchanged for their links. */
export const UNIT_LECTURES = ['elections', 'safety', 'practice'] as const;

function readPart(section: string): Part {
  const [head = '', ...lines] = section.split(/\r?\n/);
  const notes = lines.flatMap((line) => (line.startsWith('> ') ? line.slice(2) : [])).join('\n');
  const text = lines.filter((line) => !line.startsWith('> ')).join('\n');
  if (head.startsWith('#')) return { type: 'slide', title: head.slice(2), text: text.trim(), notes };
  const [, type, id = ''] = head.split(' ');
  if (type === 'experiment') return { type, title: text.trim(), experiment: id, notes };
  return { type, id, notes, ...(type === 'own' && { source: FILES[`./runs/${id}.raft`] }) } as Part;
}

/** Names are part of links, so they never change. */
export function unitLecture(name: string, language: Language): Lecture | undefined {
  const [first, ...parts] = FILES[`./${name}.${language}.md`]?.split(/^(?=[#@] )/m).map(readPart) ?? [];
  return first?.type === 'slide' ? { ...EMPTY_LECTURE, title: first.title, text: first.text, notes: first.notes ?? '', parts } : undefined;
}
