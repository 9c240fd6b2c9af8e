/**
 * The unit's homework. Most points are for questions that differ between students. It keeps every question of the first edition, so that
 * answers to those still count. The items are in the order of the chapters that they need, and those on etcd's core come last.
 */
import { referenceTo } from '#page/work/lesson-copies.ts';
import { COURSE, RULE_CHANGES } from '#scenario';
import type { Language } from '#view/text';
import { CREATE_WORDS } from '../../text/index.ts';

/** Returns the text of the assignment's file. Its questions are the same in both languages. */
export function unitAssignment(language: Language, seed: number): string {
  const generated = (question: string, count: number): object => ({ type: 'logs', question, nodes: 5, count });
  const builtIn = (id: string, points: number): object => ({
    type: 'lesson',
    source: COURSE.find((item) => item.id === id)?.text,
    points,
    draft: referenceTo(),
  });
  const decisions = (role: string): object => ({ type: 'decisions', role });
  const change = (id: string): object => {
    const { en, zh, outcome } = RULE_CHANGES.find((each) => each.id === id) ?? {};
    return { type: 'change', text: en?.[1], zh: zh?.[1], outcome, link: `?layout=lab&tab=own-raft&exercise=${id}` };
  };
  const items = [
    decisions('elections'),
    change('unanimous-election'),
    decisions('replication'),
    decisions('pitfalls'),
    decisions('repair'),
    { ...generated('repair', 1), points: 3 },
    change('retry-from-start'),
    decisions('restriction'),
    generated('electable', 3),
    generated('possible', 2),
    change('longer-log-wins'),
    decisions('commit-rule'),
    { ...generated('entry', 2), generator: 2 },
    decisions('persistence'),
    builtIn('05-crash', 3),
    builtIn('01-two-leaders', 1),
    builtIn('05-lost-request', 1),
  ];
  return JSON.stringify({ format: 'flotilla-assignment', version: 5, ...CREATE_WORDS[language].create.unit.assignment, seed, items });
}
