/**
 * The explanations that the chapters of Learn share with the built-in lectures. Each chapter has a file `sections/NAME.LANGUAGE.md`.
 * There, `# ID | TITLE` starts a section with its problem. `@ rule` starts the rule with its picture, and `@ reason` the reasons for it.
 * A chapter shows all three. A slide shows the rule, and has the reasons in its speaker notes.
 */
import type { Language } from '#view/text';

const FILES = import.meta.glob<string>('./sections/*.md', { query: '?raw', import: 'default', eager: true });

export interface CourseSection {
  readonly title: string;
  readonly problem: string;
  readonly rule: string;
  readonly reason: string;
}

export function courseSection(id: string, language: Language): CourseSection {
  const head = `# ${id} | `;
  const files = Object.entries(FILES).filter(([path]) => path.endsWith(`.${language}.md`));
  const found = files.flatMap(([, text]) => text.split(/^(?=# )/m)).find((section) => section.startsWith(head));
  if (found === undefined) throw new Error(`The course has no section "${id}".`);
  const [title = '', ...lines] = found.slice(head.length).split(/\r?\n/);
  const [problem = '', rule = '', reason = ''] = lines.join('\n').split(/^@ (?:rule|reason)$/m);
  return { title, problem: problem.trim(), rule: rule.trim(), reason: reason.trim() };
}
