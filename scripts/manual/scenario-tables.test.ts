/** The reference tables of the scenario format list exactly what the reader accepts. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FILE_CLAIMS, readScenarioFile, STEP_VERBS } from '#scenario';
import { DAMAGE_PLACES, DEFAULT_SETUP, HEARTBEAT_WAYS, PLACEMENT_REACHES, POINTED_PANELS, POINTED_PARTS, ROLES, SENT_TYPES } from '#sim';
import { EN } from '#view/text';
import { SUBSTEP_KINDS } from '../../src/features/inside-node/core/step.ts';
import { EXPRESSION_WORDS } from '../../src/scenario/condition/names.ts';
import { SETTINGS } from '../../src/scenario/file/cluster.ts';
import { HIDDEN } from '../../src/scenario/file/lesson.ts';
import { DIFFERENCES_EN } from '../../src/view/text/en/differences.ts';
import { PROPERTIES_EN } from '../../src/view/text/en/properties.ts';
import { codeIn, matchesIn, readOptions, rowsOf, sortedSet } from './tables.testkit.ts';

const SCENARIOS = 'docs/scenarios.md';
const LESSONS = 'docs/lesson-reference.md';
const DIFFERENCES = 'docs/etcd-vs-paper.md';

const SAMPLE_ARGUMENTS: Readonly<Record<string, string>> = {
  COMMAND: 'crash 1',
  CONDITION: 'safe',
  EXPRESSION: 'time - 1',
  FILE: 'wal/0000000000000000-0000000000000000.wal 8 "AAAA"',
  KEY: 'x',
  KIND: 'append',
  LINK: '1 <-> 2',
  MESSAGE: 'MsgApp 1 -> 2',
  N: '1',
  NAME: 'old',
  NODE: '1',
  PERIOD: '500',
  PROPERTY: 'log-matching',
  ROLE: 'learner',
  TEXT: 'text',
  TIME: '50ms',
  VALUE: 'y',
  VIEW: 'logs',
};

/** Returns one line for each combination of the optional parts and alternatives in a syntax such as `a [b/c] NODE`. */
function expand(syntax: string): readonly string[] {
  const optional = /\[([^[\]]*)\]/.exec(syntax);
  if (optional !== null) return [optional[1] ?? '', ''].flatMap((part) => expand(syntax.replace(optional[0], part)));
  const [alternatives] = /[\w…-]+(?:\/[\w…-]+)+/.exec(syntax) ?? [];
  if (alternatives !== undefined) return alternatives.split('/').flatMap((part) => expand(syntax.replace(alternatives, part)));
  // A filter may name each message type only once.
  const types = [...SENT_TYPES];
  const sample = (name: string): string => (name === 'TYPE' ? types.pop() : SAMPLE_ARGUMENTS[name]) ?? name;
  return [
    syntax
      .replaceAll('…', '')
      .replace(/\b[A-Z]+\b/g, sample)
      .trim(),
  ];
}

function rejectedSteps(steps: readonly string[]): readonly string[] {
  // `start` needs a goal, and `you` a command.
  const head = (step: string): string => (step === 'start' ? 'reached: true\n' : '');
  return steps.filter((step) => !readScenarioFile(`${head(step)}scenario: syntax\nsteps:\n  ${step}\n  crash 1\n  beat "end"`).ok);
}

const firstWord = (syntax: string): string => /^[\w-]+/.exec(syntax)?.[0] ?? syntax;

/** Returns the literal words that a reader's source file takes from a line. */
function keywordsIn(path: string): readonly string[] {
  const calls = matchesIn(path, /line\.(?:word|has)\(([^)]*)\)/g);
  return calls.flatMap((call) => [...call.matchAll(/'([a-z][\w-]*)'/g)].map(([, word = '']) => word));
}

function missingFrom(syntaxes: readonly string[], words: readonly string[]): readonly string[] {
  const documented = new Set(syntaxes.flatMap((syntax) => syntax.match(/[\w-]+/g) ?? []));
  return words.filter((word) => !documented.has(word));
}

test('a syntax expands to all its forms, and a wrong one is rejected', () => {
  expect(expand('hold-all on/off [NODE]')).toEqual(['hold-all on 1', 'hold-all off 1', 'hold-all on', 'hold-all off']);
  expect(rejectedSteps(expand('hold-all on/off [NODE]'))).toEqual(['hold-all on 1', 'hold-all off 1']);
});

test('the tables list every command with its keywords, and every documented form is accepted', () => {
  const commands = codeIn(SCENARIOS, 'Command');
  expect(sortedSet(commands.map(firstWord))).toEqual(sortedSet(STEP_VERBS));
  expect(rejectedSteps(commands.flatMap(expand))).toEqual([]);
  const keywords = [...keywordsIn('src/scenario/file/command.ts'), ...DAMAGE_PLACES, ...HEARTBEAT_WAYS, ...PLACEMENT_REACHES];
  expect(missingFrom([...commands, ...codeIn(SCENARIOS, 'Argument', 1)], keywords)).toEqual([]);
});

test('the table lists every condition with its keywords, and every documented form is accepted', () => {
  const conditions = codeIn(SCENARIOS, 'Condition');
  expect(sortedSet(conditions.map(firstWord))).toEqual(sortedSet(FILE_CLAIMS));
  expect(rejectedSteps(conditions.flatMap((condition) => expand(`expect ${condition}`)))).toEqual([]);
  expect(missingFrom(conditions, keywordsIn('src/scenario/file/expect.ts'))).toEqual([]);
  expect(rowsOf(SCENARIOS, 'Condition').find(([syntax]) => syntax?.text.startsWith('node '))?.[1]?.code).toEqual(ROLES);
});

test('the tables list every moment and action, and every documented form is accepted', () => {
  const moments = codeIn(SCENARIOS, 'Moment');
  const [list = ''] = matchesIn('src/scenario/file/timing.ts', /const MOMENTS = \[(.*)\]/g);
  expect(sortedSet(moments.map(firstWord))).toEqual(sortedSet(list.match(/\w+/g) ?? []));
  const actions = [...codeIn(SCENARIOS, 'Action'), ...codeIn(LESSONS, 'Step')];
  const compared = matchesIn('src/scenario/file/read.ts', /first [!=]== '(\w+)'/g).filter((word) => !list.includes(`'${word}'`));
  expect(sortedSet(actions.map(firstWord))).toEqual(sortedSet([...compared, 'choice', 'COMMAND']));
  // A question takes several lines; the examples cover it.
  const steps = [...moments.map((moment) => `${moment}: heal-all`), ...actions.filter((action) => !/^(ask|choice) /.test(action))];
  expect(rejectedSteps(steps.flatMap(expand))).toEqual([]);
  expect(missingFrom(actions, [...POINTED_PANELS, ...POINTED_PARTS])).toEqual([]);
});

test('the tables list every key of a file', () => {
  const keys = [...codeIn(SCENARIOS, 'Key'), ...codeIn(LESSONS, 'Key')];
  expect(keys.toSorted()).toEqual(sortedSet([...Object.keys(SETTINGS), 'cluster', 'logs', 'steps', 'zh', 'runs', 'compare', 'versus']));
  expect(rowsOf(LESSONS, 'Key').find(([key]) => key?.text === 'hide')?.[1]?.code).toEqual(HIDDEN);
});

test('the tables list every name, function and field of expressions, every property and every internal step', () => {
  const { names, functions, fields } = EXPRESSION_WORDS;
  expect(codeIn(SCENARIOS, 'Name').map(firstWord).sort()).toEqual(sortedSet([...names, ...functions]));
  expect(codeIn(SCENARIOS, 'Field').toSorted()).toEqual(sortedSet(fields));
  expect(codeIn(SCENARIOS, 'Group', 1).toSorted()).toEqual(sortedSet(Object.keys(PROPERTIES_EN)));
  expect(codeIn(LESSONS, 'Part', 1).toSorted()).toEqual(sortedSet(SUBSTEP_KINDS));
});

test('the tables list every option with its default', () => {
  expect(codeIn(SCENARIOS, 'Option').toSorted()).toEqual(
    sortedSet([
      ...Object.keys(DEFAULT_SETUP),
      'algorithm',
      'change',
      'electionSpread',
      'faithful',
      'leaderStickiness',
      'membership',
      'raftexample',
      'roundTrips',
      'sites',
      'snapshots',
    ]),
  );
  const clusterOf = (lines: readonly string[]): unknown => {
    const result = readOptions(lines);
    return result.ok ? result.file.cluster : result.problems;
  };
  for (const [option, value] of rowsOf(SCENARIOS, 'Option')) {
    const name = option?.text ?? '';
    const context =
      name === 'epochs' || name === 'leaderMissing' ? ['regions: a on 1 2 3'] : name === 'snapshots' ? ['algorithm: paper'] : [];
    if (name === 'sites' || name === 'roundTrips') expect([value?.text, clusterOf([])[name]], name).toEqual(['none', undefined]);
    else if (value?.text === 'none' && name !== 'change') expect(clusterOf([]), name).toHaveProperty(name, []);
    else if (value?.text === 'as electionTick') expect(clusterOf([]), name).not.toHaveProperty(name);
    else expect(clusterOf([...context, `${name}: ${value?.text}`]), name).toEqual(clusterOf(context));
  }
});

test('the page states how long a `when` step waits', () => {
  const [patience = ''] = matchesIn('src/scenario/file/player.ts', /const PATIENCE = ([\d_]+)/g);
  expect(readFileSync(SCENARIOS, 'utf8')).toContain(`more than ${patience.replaceAll('_', ',')} events`);
});

test('the comparison with the paper has a row for each difference that the page labels, and names every message', () => {
  const { title, ...differences } = DIFFERENCES_EN;
  expect(readFileSync(DIFFERENCES, 'utf8')).toContain(`"${title}"`);
  expect(rowsOf(DIFFERENCES, 'Topic')).toHaveLength(Object.keys(differences).length);
  expect(codeIn(DIFFERENCES, 'In the page', 1).toSorted()).toEqual(sortedSet(SENT_TYPES));
  for (const [name, types] of rowsOf(DIFFERENCES, 'In the page')) {
    const shown = EN.messageName(types?.code[0] as (typeof SENT_TYPES)[number]);
    expect(name?.text.toLowerCase()).toContain(shown.toLowerCase());
  }
});
