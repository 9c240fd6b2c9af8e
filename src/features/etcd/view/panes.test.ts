import { expect, test } from 'vitest';
import { lastActiveMember, shownMembers, type TerminalEvent } from './index.ts';

/** Builds a history with one frame per item. A command without output keeps running. */
function history(...commands: readonly (readonly [node: number, line: string, output?: string])[]): readonly TerminalEvent[] {
  return commands.flatMap(([node, line, text], i): TerminalEvent[] => {
    const [frame, job] = [i + 1, i + 1];
    const started: TerminalEvent = { frame, node, fact: { type: 'JobStarted', job, line } };
    if (text === undefined) return [started];
    return [
      started,
      { frame, node, fact: { type: 'Printed', job, text, isError: false } },
      { frame, node, fact: { type: 'JobEnded', job, exit: 0 } },
    ];
  });
}

const put = (node: number) => [node, 'etcdctl put a 1', 'OK\n'] as const;

test('the view follows the member at which something was last typed or printed', () => {
  const told = [
    ...history([3, 'etcdctl watch a'], put(2)),
    { frame: 3, node: 3, fact: { type: 'Printed', job: 1, text: 'PUT\n', isError: false } } as const,
  ];
  expect([0, 1, 2, 3].map((frame) => lastActiveMember(told, frame))).toEqual([undefined, 3, 2, 3]);
});

test('a terminal stays while its command runs or is one of the last three', () => {
  const told = history([3, 'etcdctl watch a'], put(1), put(2), put(2), put(2));
  expect(shownMembers(told, 0, 1, 3)).toEqual([1]);
  expect(shownMembers(told, 4, 2, 3)).toEqual([1, 2, 3]);
  expect(shownMembers(told, 5, 2, 3)).toEqual([2, 3]);
});

test('where not all fit, the chosen member and the most recently active ones are shown', () => {
  const told = history(put(1), put(2), put(3));
  expect(shownMembers(told, 3, 1, 2)).toEqual([1, 3]);
  expect(shownMembers(told, 3, 1, 0)).toEqual([1]);
});

test('a table takes the width of terminals that are idle', () => {
  const told = history([3, 'etcdctl watch a'], put(2), [1, 'etcdctl member list -w table', '+----+\n| ID |\n+----+\n'], put(2));
  expect(shownMembers(told, 3, 1, 3)).toEqual([1, 3]);
  expect(shownMembers(told, 4, 1, 3)).toEqual([1, 2, 3]);
});
