/** What a challenge reports about an attempt: which parts of its goal are met, and which commands it allows. */

import { describe, expect, test } from 'vitest';
import { GoalWatch } from '../file/lesson.ts';
import { LossWatch } from '../file/loss.ts';
import { readScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { allowsCommand } from './challenge-rules.ts';
import { COURSE } from './library.ts';
import { lessonPlayed } from './played.testkit.ts';

interface Outcome {
  readonly isSolved: boolean;
  readonly unmet: readonly string[];
  readonly heldMicros: number;
  readonly lost: string | undefined;
}

/** Plays a challenge with `steps` in place of its own solution. */
function attempt(id: string, steps: readonly string[]): Outcome {
  const text = COURSE.find((each) => each.id === id)?.text ?? '';
  const read = readScenarioFile(text.replace(/^ {2}start\n[\s\S]*/m, ['start', ...steps].map((step) => `  ${step}\n`).join('')));
  const file = read.ok ? read.file : expect.unreachable(JSON.stringify(read.problems));
  const goal = file.course.reached ?? expect.unreachable();
  const { frames, start = 0, trouble } = runScenarioFile({ ...file, course: {} }, WITH_PROGRAMS);
  expect(trouble).toBeUndefined();
  const watch = new GoalWatch(goal, start);
  const frameAt = (number) => frames[number] ?? expect.unreachable();
  const isSolved = watch.look(frameAt, frames.length - 1) !== undefined;
  const lost = isSolved ? undefined : new LossWatch(file.course, start).look(frameAt, frames.length - 1)?.reason;
  const { met, heldMicros } = watch.progress;
  return { isSolved, unmet: goal.parts.filter((_part, i) => !met[i]).map(({ name }) => name), heldMicros, lost };
}

describe.each(COURSE.filter(({ kind }) => kind === 'challenges'))('$id', ({ id }) => {
  test('has named parts with explanations, and is not solved by waiting', () => {
    const parts = lessonPlayed(id).file.course.reached?.parts ?? expect.unreachable();
    expect(parts.filter(({ name, explanation }) => name === '' || explanation === '')).toEqual([]);
    const { isSolved, unmet } = attempt(id, ['past 1s: expect safe']);
    expect([isSolved, unmet.length > 0]).toEqual([false, true]);
  });

  test('allows every command of its own solution', () => {
    const { file, scenario, start = 0 } = lessonPlayed(id);
    expect(scenario.acts.filter(({ after, command }) => after >= start && !allowsCommand(file.course, command))).toEqual([]);
  });
});

describe('two seconds without a leader', () => {
  test('crashing three followers leaves the leader in place', () => {
    expect(attempt('06-standstill', ['crash 1', 'crash 2', 'crash 4', 'past 3s: expect safe'])).toEqual({
      isSolved: false,
      unmet: ['No node is the leader'],
      heldMicros: 0,
    });
  });

  test('the time counts from the crash of the leader, and is reset by a new leader', () => {
    const waiting = attempt('06-standstill', ['crash old', 'crash 1', 'crash 2', 'past 1s: expect safe']);
    expect([waiting.isSolved, waiting.unmet, Math.floor(waiting.heldMicros / 500_000)]).toEqual([false, [], 2]);
    expect(attempt('06-standstill', ['crash old', 'when leader: expect safe']).heldMicros).toBe(0);
  });

  test('crashing every node solves it, although no more simulated time passes', () => {
    const crashes = [1, 2, 3, 4, 5].map((node) => `crash ${node}`);
    expect(attempt('06-standstill', crashes)).toEqual({ isSolved: true, unmet: [], heldMicros: 2_000_000 });
  });
});

test('a part written with "if" can become unmet again; one written with "once" stays met', () => {
  const steps = ['partition old | rest', 'when leader not old: crash leader', 'crash old'];
  expect(attempt('14-one-yes-is-enough', steps).unmet).toEqual(['A client reads a stale value']);
  expect(attempt('01-two-leaders', ['crash old', 'when leader: expect safe']).unmet).toEqual(['Two nodes act as the leader']);
  expect(attempt('01-two-leaders', ['crash old', 'when leader: crash leader']).unmet).toHaveLength(2);
});

test('a command is forbidden by its verb or by its node', () => {
  const { course } = lessonPlayed('02-node-1-leads').file;
  expect(allowsCommand(course, { type: 'crash', node: 3 })).toBe(true);
  expect(allowsCommand(course, { type: 'crash', node: 1 })).toBe(false);
  expect(allowsCommand(course, { type: 'heal-all' })).toBe(false);
  expect(allowsCommand({}, { type: 'heal-all' })).toBe(true);
});

const WAIT = 'past 2s: wait';
const ADD_4 = 'add-machine; conf-change at old add 4';
const FIGURE_8_C = 'crash 5; timeout 1; deliver-all';
const X3_CANNOT_WIN = 'lost: No node with x = 3 can win an election any more, so x = 2 is safe.';
const X2_CANNOT_WIN = 'lost: No node with x = 2 can win an election any more, so it cannot reach a majority.';
const destroy = (...nodes: number[]): string => nodes.map((node) => `crash ${node}; lose-disk ${node}`).join('; ');

/** Each attempt with its result: `solved`, the first unmet part, or the reason why it is lost. */
const ATTEMPTS = {
  '01-two-leaders': [
    [destroy(1, 2), 'A new leader is elected'],
    [destroy(1, 2, 4), 'lost: A majority of the disks is destroyed, so no leader can be elected and nothing can be committed.'],
  ],
  '03-no-leader': [['when committed 1: wait', 'lost: A leader has been elected.']],
  '07-everywhere-and-not-committed': [
    ['put x = 1 at leader; when committed 2: wait', 'lost: A new entry is committed, and a commit is final.'],
    [destroy(1), 'lost: A disk is destroyed, so the entry cannot be on all three.'],
  ],
  '12-between-two-groups': [
    ['crash 1', 'lost: Node 1 is down, and this challenge has no restart.'],
    ['crash 2; past 200ms: wait', 'Node 1 is in joint consensus'],
    ['crash 2; crash 3; past 200ms: wait', 'lost: Two of the three voters are down for good, so no change can be committed.'],
    [`conf-change at 1 learner 2 learner 3; when nodes[1].joint: crash 2; crash 3; ${WAIT}`, 'solved'],
  ],
  '20-two-nodes-down': [
    [`crash 5; put x = 1 at 1; ${WAIT}`, 'Two nodes are down'],
    [`crash 3; crash 4; crash 5; put x = 1 at 1; ${WAIT}`, 'Two nodes are down'],
    [`put x = 1 at 1; when value x = 1 on all: crash 4; crash 5; ${WAIT}`, 'A write is committed without them'],
    [`crash 1; crash 2; when leader: put x = 1 at leader; ${WAIT}`, 'solved'],
  ],
  '21-split-vote-by-hand': [
    ['timeout 1; timeout 2; deliver MsgVote 1 -> 3', 'Neither can still win'],
    ['timeout 1; timeout 2; deliver MsgVote 1 -> 3; deliver MsgVote 1 -> 4', 'Neither can still win'],
    ['timeout 1; timeout 2; timeout 2; deliver MsgVote 1 -> 3', 'Neither can still win'],
    ['timeout 1; deliver-all', 'There are two candidates'],
    ['timeout 3; timeout 4; deliver MsgVote 3 -> 2; deliver MsgVote 4 -> 1', 'solved'],
  ],
  '22-commit-by-hand': [
    ['put x = 1 at 1; deliver MsgApp 1 -> 2; deliver MsgApp 1 -> 3; deliver MsgAppResp 2 -> 1', 'A new entry is committed'],
    ['put x = 1 at 1; deliver MsgApp 1 -> 2; deliver MsgApp 1 -> 4', 'lost: The entry has reached node 4 or node 5.'],
  ],
  '23-overwrite-by-hand': [
    ['put x = 1 at 1; deliver-all; timeout 2; deliver-all; put x = 2 at 2; deliver-all', 'An entry is replaced'],
    ['put x = 1 at 1; drop-all; timeout 2; deliver-all', 'An entry is replaced'],
    ['put x = 1 at 1; deliver-all; put x = 2 at 1; drop-all; timeout 3; deliver-all; put x = 3 at 3; deliver-all', 'solved'],
  ],
  '24-elect-a-short-log': [
    ['timeout 2; deliver-all', 'A node with a short log leads'],
    ['timeout 5; deliver-all', 'A node with a short log leads'],
    ['timeout 1; deliver-all', 'lost: A leader with four entries has repaired a log, so no short log can win any more.'],
    ['timeout 2; deliver-all; timeout 4; deliver-all', 'solved'],
  ],
  '25-figure-8-by-hand': [
    ['timeout 1; deliver-all', 'lost: No log has x = 3 any more.'],
    ['timeout 5; deliver-all', X2_CANNOT_WIN],
    ['crash 1; crash 2; timeout 5; deliver-all', X2_CANNOT_WIN],
    ['crash 1; crash 2; crash 3; timeout 5; deliver-all', 'A majority stores x = 2'],
    // x = 2 can no longer win, but it has been on a majority.
    [`${FIGURE_8_C}; crash 1; crash 2; restart 5; timeout 5; timeout 5; deliver-all`, 'x = 3 replaces it'],
    // Figure 8(e), before the leader has committed anything.
    [`${FIGURE_8_C}; put x = 4 at 1; deliver MsgApp 1 -> 2`, 'x = 3 replaces it'],
    [`${FIGURE_8_C}; put x = 4 at 1; deliver MsgApp 1 -> 2; deliver MsgApp 1 -> 3`, X3_CANNOT_WIN],
    [`${FIGURE_8_C}; put x = 4 at 1; deliver-all`, X3_CANNOT_WIN],
    [`${FIGURE_8_C}; restart 5; timeout 5; deliver-all`, 'x = 3 replaces it'],
  ],
  '26-catch-up-by-snapshot': [
    [`crash 3; put x = 5 at 1; put x = 7 at 1; ${WAIT}`, 'InstallSnapshot goes to a running node'],
    [`put x = 5 at 1; put x = 7 at 1; when value x = 7 on all: crash 3; restart 3; ${WAIT}`, 'InstallSnapshot goes to a running node'],
    [`crash 3; put x = 5 at 1; after 100ms: restart 3; ${WAIT}`, 'A node has a snapshot'],
  ],
  '27-commit-a-write-twice': [
    [`partition 1 | rest; ${WAIT}`, 'lost: The client has its response, so it will not retry.'],
    [`when answered: crash 1; ${WAIT}`, 'lost: The client has its response, so it will not retry.'],
    [`crash 2; ${WAIT}`, 'lost: The client has its response, so it will not retry.'],
    [`partition 1 | 2 | 3; ${WAIT}`, 'lost: The client has given up, and no leader has a second copy that it can commit.'],
    [`when nodes[3].last == 2: partition 1 | rest; ${WAIT}`, 'solved'],
  ],
  '28-commit-a-joint-entry': [
    ['deliver MsgApp 1 -> 3; deliver MsgAppResp 3 -> 1', 'Entry 2 is committed'],
    ['deliver MsgApp 1 -> 4; deliver MsgAppResp 4 -> 1', 'Entry 2 is committed'],
    ['drop-all; timeout 3; deliver-all', 'lost: A leader without the joint entry has put another entry in its place.'],
    ['deliver MsgApp 1 -> 2', 'lost: Node 2 has the entry, but the entry can be committed without node 2.'],
    ['deliver MsgApp 1 -> 4; deliver MsgApp 1 -> 5', 'lost: Nodes 4 and 5 both have the entry, but one of them would have been enough.'],
    ['deliver MsgApp 1 -> 5; deliver MsgApp 1 -> 3; deliver MsgAppResp 5 -> 1; deliver MsgAppResp 3 -> 1', 'solved'],
  ],
  '11-replace-a-member': [
    [`add-machine; conf-change at old learner 4; ${WAIT}`, 'Node 4 is a voter'],
    [`${ADD_4}; conf-change at old remove 3; ${WAIT}`, 'Only node 3 is removed'],
    [`${ADD_4}; when nodes[4].applied > 2: conf-change at old remove 2; ${WAIT}`, 'Only node 3 is removed'],
    [`add-machine; conf-change at old add 4 remove 3; ${WAIT}`, 'solved'],
  ],
};

describe.each(Object.entries(ATTEMPTS))('near misses and other solutions of %s', (id, attempts) => {
  test.each(attempts)('%s', (steps, result) => {
    const { isSolved, unmet, lost } = attempt(id, steps.split('; '));
    expect(isSolved ? 'solved' : ((lost && `lost: ${lost}`) ?? unmet[0])).toBe(result);
  });
});
