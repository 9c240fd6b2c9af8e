import { expect, test } from 'vitest';
import { FILE_SETTINGS, readScenarioFile } from '#scenario';
import { helpAt, wordsAt } from './syntax-context.ts';
import { ACTION_HELP, COMMAND_HELP, CONDITION_HELP, KEY_HELP, MOMENT_HELP } from './syntax-help.ts';

const STEPS = 'scenario: x\nsteps:\n  let old = 1\n  ';
const labelsAt = (before: string): readonly string[] => wordsAt(before).map(({ label }) => label);

test.each([
  ['se', 'seed', 'crash'],
  ['cluster:\n  pre', 'preVote', 'crash'],
  [`${STEPS}cr`, 'crash', 'seed'],
  [`${STEPS}wh`, 'when', 'old'],
  [`${STEPS}when leader: sc`, 'scene', 'when'],
  [`${STEPS}crash o`, 'old', 'crash'],
  [`${STEPS}when ag`, 'agreed', 'crash'],
  [`${STEPS}expect nodes[1].`, 'lastTerm', 'agreed'],
  [`${STEPS}ask "Who: now?": n == le`, 'leader', 'agreed'],
  [`${STEPS}choice "Yes" `, 'correct', 'leader'],
  [`${STEPS}choice "Yes" if el`, 'electable', 'correct'],
  [`${STEPS}iso`, 'isolate', 'old'],
  [`${STEPS}drop `, 'AppendEntries reply', 'old'],
  [`${STEPS}filter 1 -> 2 hold Re`, 'RequestVote', 'old'],
  [`${STEPS}drop AppendEntries `, 'old', 'RequestVote'],
  [`${STEPS}expect safe f`, 'for', 'crash'],
  ['may: ', 'partition', 'isolate'],
  [`${STEPS}view `, 'logs', 'leader'],
  [`cluster:\n  sites: East 1 2 | West 3\n${STEPS}when leader: crash `, 'site', 'East'],
  [`cluster:\n  sites: East 1 2 | West 3\n${STEPS}isolate site W`, 'West', 'leader'],
])('%j is completed with %s, but not with %s', (before, offered, other) => {
  expect([offered, other].map((word) => labelsAt(before).includes(word))).toEqual([true, false]);
});

test.each([
  'scenario: The le',
  `${STEPS}scene "The le`,
  `${STEPS}when leader: scene "a": The le`,
  `${STEPS}choice "a" if safe: le`,
  `${STEPS}# le`,
])('free text is not completed: %j', (before) => expect(labelsAt(before)).toEqual([]));

test('the help follows the cursor from the moment to the action', () => {
  const line = 'when leader: crash 1';
  expect([2, 15].map((column) => helpAt(STEPS + line.slice(0, column), `  ${line}`))).toEqual([MOMENT_HELP.when, COMMAND_HELP.crash]);
});

test('every example in the help is accepted by the reader', () => {
  const examples = (table: object): string[] => Object.values(table).map(({ example }) => example);
  // These need other lines around them, or a disk.
  const steps = examples({ ...ACTION_HELP, ...COMMAND_HELP }).filter((step) => !/^(?:ask|choice|start|only|load-disk)\b/.test(step));
  const moments = examples(MOMENT_HELP).map((moment) => moment.replace('…', 'wait'));
  const all = [...steps, ...moments, ...examples(CONDITION_HELP).map((condition) => `expect ${condition}`)];
  expect(all.filter((step) => !readScenarioFile(`${STEPS}${step}\n  crash 1\n  scene "end"`).ok)).toEqual([]);
  expect(Object.keys(KEY_HELP).filter((key) => !(key in FILE_SETTINGS))).toEqual([
    'cluster',
    'logs',
    'steps',
    'zh',
    'runs',
    'compare',
    'versus',
  ]);
});
