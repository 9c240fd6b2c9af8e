/** The texts with which new drafts begin. */
import type { CreateWords } from '../text/en.ts';

export function lessonTemplate({ templates }: CreateWords, algorithm: 'paper' | 'etcd'): string {
  return `scenario: ${templates.lesson}
seed: 11
cluster:
  voters: 5${algorithm === 'paper' ? '\n  algorithm: paper' : ''}
steps:
`;
}

export function logsTemplate({ templates: { logs } }: CreateWords): string {
  return `scenario: ${logs.title}
view: logs
cluster:
  algorithm: paper
# ${logs.rows}
logs:
  1: 1 1 3
  2: 1 1
  3: 1 1 2 2
  4: 1
  5: 1 1 3 3
steps:
`;
}

export function challengeTemplate({ templates }: CreateWords): string {
  const { title, goal, part, hint, setup, solution } = templates.challenge;
  return `scenario: ${title}
goal: ${goal}
reached:
  "${part}" if leaders == 2
may: cut partition heal-all
hint: ${hint}
seed: 11
steps:
  # ${setup}
  when agreed: let old = leader
  start
  # ${solution}
  partition old | rest
  when leaders == 2: wait
`;
}
