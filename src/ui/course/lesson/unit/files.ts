/**
 * The built-in lectures, and the runs that they share with the chapters of Learn. Each lecture is a file `NAME.LANGUAGE.md`.
 * There, `# TITLE` starts a slide, `@ TYPE ID` is another part, and lines that start with `>` are speaker notes.
 * `@ rule ID [PICTURE]` is a slide with the rule of a chapter's section, and optionally one more of that section's pictures.
 * The line under an experiment is its title, and `@ own ID` plays `runs/ID.raft`.
 * A question in a run may have an empty scene of its own, so that the scene before it keeps its marks and its picture in the handout.
 */
import type { Language } from '#view/text';
import { takePictures } from './pictures.ts';
import { courseSection } from './sections.ts';

const FILES = import.meta.glob<string>(['./*.md', './runs/*.raft'], { query: '?raw', import: 'default', eager: true });

export interface UnitSection {
  /** The first line, with its `#` or `@`. */
  readonly head: string;
  readonly text: string;
  readonly notes: string;
}

function readSection(section: string, language: Language): UnitSection {
  const [head = '', ...lines] = section.split(/\r?\n/);
  const notes = lines.flatMap((line) => (line.startsWith('> ') ? line.slice(2) : [])).join('\n');
  if (head.startsWith('@ rule ')) return ruleSlide(head, notes, language);
  const text = lines.filter((line) => !line.startsWith('> ')).join('\n');
  return { head, text: text.trim(), notes };
}

function ruleSlide(head: string, directions: string, language: Language): UnitSection {
  const [, , id = '', added] = head.split(' ');
  const { title, rule, reason } = courseSection(id, language);
  const { text, pictures } = takePictures(reason);
  const lines = pictures.filter(({ name }) => name === added).map(({ name, caption }) => `![${caption}](picture:${name})`);
  // Notes are plain text, and the hall cannot follow their links.
  const paragraphs = text.split('\n\n').filter((paragraph) => !paragraph.includes(']('));
  const notes = [directions, ...paragraphs].join('\n\n').replace(/[*`]|^\| ---.*\n/gm, '');
  return { head: `# ${title}`, text: [rule, ...lines].join('\n'), notes };
}

/** Returns no sections if there is no such lecture. Both languages have the same sections in the same order. */
export function unitSections(name: string, language: Language): readonly UnitSection[] {
  const sections = FILES[`./${name}.${language}.md`]?.split(/^(?=[#@] )/m) ?? [];
  return sections.map((section) => readSection(section, language));
}

export function unitRunSource(id: string): string | undefined {
  return FILES[`./runs/${id}.raft`];
}
