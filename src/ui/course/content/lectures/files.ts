/**
 * The built-in lectures, and the runs that they share with the chapters of Learn. Each lecture is a file `NAME.LANGUAGE.md`.
 * There, `# TITLE` starts a slide, `@ TYPE ID` is another part, and lines that start with `>` are speaker notes.
 * A line `~ story RULE` ends its part with the story of that rule.
 * The line under an experiment is its title, and `@ own ID` plays `../runs/ID.raft`.
 * A question in a run may have an empty scene of its own, so that the scene before it keeps its marks and its picture in the handout.
 */
import type { Language } from '#view/text';

const FILES = import.meta.glob<string>(['./*.md', '../runs/*.raft'], { query: '?raw', import: 'default', eager: true });

export interface UnitSection {
  /** The first line, with its `#` or `@`. */
  readonly head: string;
  readonly text: string;
  readonly notes: string;
  readonly story: string | undefined;
}

const STORY = '~ story ';

function readSection(section: string): UnitSection {
  const [head = '', ...lines] = section.split(/\r?\n/);
  const notes = lines.flatMap((line) => (line.startsWith('> ') ? line.slice(2) : [])).join('\n');
  const story = lines.find((line) => line.startsWith(STORY))?.slice(STORY.length);
  const text = lines.filter((line) => !line.startsWith('> ') && !line.startsWith(STORY)).join('\n');
  return { head, text: text.trim(), notes, story };
}

/** Returns no sections if there is no such lecture. Both languages have the same sections in the same order. */
export function unitSections(name: string, language: Language): readonly UnitSection[] {
  const sections = FILES[`./${name}.${language}.md`]?.split(/^(?=[#@] )/m) ?? [];
  return sections.map(readSection);
}

export function unitRunSource(id: string): string | undefined {
  return FILES[`../runs/${id}.raft`];
}
