import { describe, expect, test } from 'vitest';
import { COURSE, readScenarioFile } from '#scenario';
import { deliverableFlights } from '#sim';
import { lessonPlayed } from '#testkit/scenario/course/played';
import { EN } from '#view/text';
import { howToBegin, howToChooseMessage, howToContinue } from './how-to-act.ts';

/** The words that name each kind of command, and the types of the commands that they stand for. */
const COMMAND_WORDS = [
  [/\bwrite/i, ['request']],
  [/\bread\b/i, ['request']],
  [/\bcrash/i, ['crash']],
  [/\brestart/i, ['restart']],
  [/\bpause/i, ['pause']],
  [/\btime out|\belection/i, ['timeout', 'campaign']],
  [/\bdeliver/i, ['deliver']],
  [/\bdrop/i, ['drop']],
  [/\bpartition|\bisolate|\bcut\b/i, ['partition', 'topology']],
  [/\bsnapshot/i, ['snapshot']],
  [/\bmember/i, ['conf-change']],
];

const CHALLENGES = COURSE.filter(({ kind }) => kind === 'challenges').map(({ id }) => id);

function openingAdvice(id, isTouchScreen = false) {
  const { file, frames, start } = lessonPlayed(id);
  const isManual = frames[start].manual !== undefined;
  const hasWaitingMessage = isManual && deliverableFlights(frames[start]).length > 0;
  return howToBegin(EN, file, { isTouchScreen, isManual, hasWaitingMessage });
}

function adviceFor(head, steps = 'start\n  crash 1') {
  const read = readScenarioFile(`${head}\nreached: leaders == 2\nscenario: own\nsteps:\n  ${steps}\n`);
  const file = read.ok ? read.file : expect.unreachable(JSON.stringify(read.problems));
  return howToBegin(EN, file, { isTouchScreen: false, isManual: false, hasWaitingMessage: false });
}

test.each([
  ['20-two-nodes-down', 'Click a node to see its commands, such as “Crash”.'],
  ['21-split-vote-by-hand', 'Click a node to see its commands, such as “Time out”.'],
  ['22-commit-by-hand', 'To write a value, use the “Write” button below the picture.'],
  ['23-overwrite-by-hand', 'To write a value, use the “Write” button below the picture.'],
  ['24-elect-a-short-log', 'Click a node to see its commands, such as “Time out”.'],
  ['25-figure-8-by-hand', 'Click a node to see its commands. No timer fires and no message arrives by itself.'],
  ['27-commit-a-write-twice', 'Click a node to see its commands. More commands are below the picture.'],
  ['28-commit-a-joint-entry', 'A click on a message delivers it.'],
  ['09-one-broken-wire', 'Give commands with the buttons below the picture.'],
  ['11-replace-a-member', 'The commands for this challenge are under Details → Nodes and options.'],
  ['12-between-two-groups', 'Click a node to see its commands. More are below the picture, and under Details → Nodes and options.'],
  ['17-quorum-lost-for-good', 'Type commands into the terminal of a node.'],
])('the advice of %s', (id, advice) => {
  expect(openingAdvice(id)).toBe(advice);
});

test.each(CHALLENGES)('the advice of %s names no command that its solution lacks', (id) => {
  const { file, scenario, frames, start } = lessonPlayed(id);
  const given = scenario.acts.filter(({ after }) => after >= start).map(({ command }) => command.type);
  const advice = [false, true].flatMap((isTouchScreen) => [
    openingAdvice(id, isTouchScreen),
    frames[start].manual === undefined ? '' : howToChooseMessage(EN, file, isTouchScreen),
  ]);
  const wrongMoves = COMMAND_WORDS.filter(([word, types]) => word.test(advice.join(' ')) && !types.some((type) => given.includes(type)));
  expect(wrongMoves).toEqual([]);
});

describe('after the first command', () => {
  const TIMEOUT = { type: 'timeout', node: 2 };
  const WRITE = { type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } };
  const DELIVERY = { type: 'deliver', message: 1 };
  const HOW_TO_WRITE = 'To write a value, use the “Write” button below the picture.';

  test.each([
    ['21-split-vote-by-hand', [TIMEOUT], false, 'The goal. A click on a message delivers it.'],
    ['21-split-vote-by-hand', [TIMEOUT], true, 'The goal. A tap on a message lets you deliver it.'],
    ['21-split-vote-by-hand', [TIMEOUT, DELIVERY], false, 'The goal.'],
    ['22-commit-by-hand', [TIMEOUT], false, HOW_TO_WRITE],
    ['23-overwrite-by-hand', [TIMEOUT, DELIVERY], false, HOW_TO_WRITE],
    ['22-commit-by-hand', [TIMEOUT, WRITE], false, 'The goal. A click on a message delivers it.'],
  ])('the advice of %s, case %#', (id, given, isTouchScreen, advice) => {
    const situation = { isTouchScreen, isManual: true, hasWaitingMessage: true };
    expect(howToContinue(EN, lessonPlayed(id).file, situation, given, 'The goal.')).toBe(advice);
  });
});

describe('an author’s challenge', () => {
  const GENERAL = 'Click a node to see its commands. More commands are below the picture.';

  test.each([
    'Keep two leaders for half a second, without crashing a node.',
    'Get two leaders. Do not crash a node, and never write a value.',
    'Crashes are forbidden. Writes must still succeed.',
    'Lose an acknowledged write.',
    '让两个节点同时成为领导者。',
  ])('gets no example from the task "%s"', (goal) => {
    expect(adviceFor(`goal: ${goal}`)).toBe(GENERAL);
  });

  test('gets no example that it forbids', () => {
    expect(adviceFor('goal: Write down what you see.\nmay: crash')).toBe(GENERAL);
  });

  test('gets the same advice with every solution', () => {
    const solutions = ['crash 1', 'put x = 1 at 1', 'partition 1 | rest'];
    expect(solutions.map((command) => adviceFor('goal: Get two leaders.', `start\n  ${command}`))).toEqual([GENERAL, GENERAL, GENERAL]);
  });
});
