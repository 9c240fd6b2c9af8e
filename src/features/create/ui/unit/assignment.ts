/**
 * The unit's homework. Most points are for questions that differ between students. It keeps every question of the first edition, so that
 * answers to those still count. The items are in the order of the chapters that they need, and those on etcd's core come last.
 */
import { COURSE, RULE_CHANGES } from '#scenario';
import type { Language } from '#view/text';
import { CREATE_WORDS } from '../../text/index.ts';

/** Returns the text of the assignment's file. Its questions are the same in both languages. */
export function unitAssignment(language: Language, seed: number): string {
  const generated = (question: string, count: number): object => ({ type: 'logs', question, nodes: 5, count });
  const builtIn = (id: string, points: number): object => ({ type: 'lesson', source: COURSE.find((item) => item.id === id)?.text, points });
  const changes = RULE_CHANGES.filter(({ id }) => ['retry-from-start', 'longer-log-wins', 'unanimous-election'].includes(id));
  const items = [
    { type: 'decisions', role: 'follower' },
    { ...generated('repair', 1), points: 3 },
    generated('possible', 2),
    { type: 'decisions', role: 'voter' },
    generated('electable', 3),
    { type: 'decisions', role: 'leader' },
    { ...generated('entry', 2), generator: 2 },
    { type: 'decisions', role: 'pitfalls' },
    ...changes.map(({ id, en, zh, outcome }) => ({
      type: 'change',
      text: en[1],
      zh: zh[1],
      outcome,
      link: `?layout=lab&tab=own-raft&exercise=${id}`,
    })),
    builtIn('05-crash', 3),
    builtIn('01-two-leaders', 1),
    builtIn('05-lost-request', 1),
  ];
  return JSON.stringify({ format: 'flotilla-assignment', version: 5, ...CREATE_WORDS[language].create.unit.assignment, seed, items });
}
