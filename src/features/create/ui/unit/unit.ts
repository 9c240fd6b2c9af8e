/**
 * The built-in unit "Raft in two weeks". Its lectures and its task sheet are the files `NAME.LANGUAGE.md` in this folder.
 * There, `# TITLE` starts a slide, `@ TYPE ID` is another part, and lines that start with `>` are speaker notes.
 * The line under an experiment is its title, and `@ own ID` plays `runs/ID.raft`.
 */
import { COURSE, RULE_CHANGES } from '#scenario';
import type { Language } from '#view/text';
import { CREATE_WORDS } from '../../text/index.ts';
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

/** Returns the text of the assignment's file. Its questions are the same in both languages. */
export function unitAssignment(language: Language, seed: number): string {
  const generated = (question: string, count: number): object => ({ type: 'logs', question, nodes: 5, count });
  const builtIn = (id: string): object => ({ type: 'lesson', source: COURSE.find((item) => item.id === id)?.text, points: 3 });
  const changes = RULE_CHANGES.filter(({ id }) => ['retry-from-start', 'longer-log-wins', 'unanimous-election'].includes(id));
  const items = [
    builtIn('05-crash'),
    builtIn('01-two-leaders'),
    generated('repair', 1),
    generated('possible', 2),
    generated('electable', 3),
    { ...generated('entry', 2), generator: 2 },
    builtIn('05-lost-request'),
    ...changes.map(({ id, en, zh, outcome }) => ({
      type: 'change',
      text: en[1],
      zh: zh[1],
      outcome,
      link: `?layout=lab&tab=own-raft&exercise=${id}`,
    })),
  ];
  return JSON.stringify({ format: 'flotilla-assignment', version: 2, ...CREATE_WORDS[language].create.unit.assignment, seed, items });
}
