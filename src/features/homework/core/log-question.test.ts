import { describe, expect, test } from 'vitest';
import { Random } from '#raft';
import { electableOf, fateOf, logsOfTerms, possibilityOf, runScenario, withStatedTerms } from '#scenario';
import { entriesOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { explanationOf } from '../view/index.ts';
import { QUESTION_KINDS, QUESTION_SIZES } from './format.ts';
import { generateQuestion, seriesOf } from './log-question.ts';
import { scenarioOf } from './marks.ts';
import { logsOfRun } from './real-logs.ts';

const SEEDS = Array.from({ length: 14 }, (_, seed) => seed);
const termsOf = (logs) => logs.map(({ entries }) => entries.map(({ term }) => term));

/** Counts what the follower rejects when the paper's algorithm really runs. */
function rejectionsInRun(question): string {
  const delivered = runScenario(scenarioOf(question, 'x'), 200, WITH_PROGRAMS).frames.flatMap(({ event }) => event.flight?.message ?? []);
  return `${delivered.filter(({ from, reject }) => from === question.node && reject).length}`;
}

test.each(QUESTION_SIZES)('no state of a scripted run of %i nodes is called impossible', (nodes) => {
  const states = SEEDS.flatMap((seed) => [...logsOfRun(nodes, new Random(seed))]);
  expect(states.length).toBeGreaterThan(30);
  expect(states.filter((terms) => possibilityOf(logsOfTerms(terms)).verdict === 'impossible')).toEqual([]);
});

describe.each(QUESTION_SIZES.flatMap((nodes) => QUESTION_KINDS.map((question) => ({ question, nodes }))))(
  '$question, $nodes nodes',
  (spec) => {
    test('variants differ, have every answer, and their key is what the analysis says', () => {
      const questions = SEEDS.map((seed) => generateQuestion(spec, seed));
      expect(new Set(questions.map(({ logs }) => JSON.stringify(logs))).size).toBeGreaterThan(11);
      expect(new Set(questions.map(({ answer }) => answer)).size).toBeGreaterThanOrEqual(spec.question === 'possible' ? 2 : 3);
      for (const question of questions) {
        const { logs, kind, answer, node, index } = question;
        const analyse = {
          electable: () => electableOf(logs).join(' '),
          entry: () => fateOf(logs, node, index).verdict,
          repair: () => rejectionsInRun(question),
          possible: () => possibilityOf(logs).verdict,
        };
        expect([kind, logs.length, answer]).toEqual([spec.question, spec.nodes, analyse[kind]()]);
        expect(Math.max(...logs.map(({ entries }) => entries.length))).toBeLessThanOrEqual(8);
        expect(explanationOf('zh', question).join('')).toMatch(/[\u4e00-\u9fff]/);
      }
    });
  },
);

test('the link of a variant starts a run from its logs', () => {
  const question = generateQuestion({ question: 'entry', nodes: 5 }, 3);
  const { nodes } = runScenario(scenarioOf(question, 'x'), 5, WITH_PROGRAMS).frames.at(-1);
  expect(nodes.map(({ log }) => entriesOf(log).map(({ term }) => term))).toEqual(termsOf(question.logs));
});

test('a printed series is reproducible and has no variant twice', () => {
  const first = (series: number) => {
    const source = seriesOf({ question: 'electable', nodes: 3 }, series);
    return Array.from({ length: 20 }, () => JSON.stringify(source.next().value.logs));
  };
  const printed = first(5);
  expect(new Set(printed).size).toBe(20);
  expect(first(5)).toEqual(printed);
  expect(first(6)).not.toEqual(printed);
});

test.each(QUESTION_SIZES)('about a third of the entries on a majority of %i nodes are open, in logs that can occur', (nodes) => {
  const questions = Array.from({ length: 90 }, (_, seed) => generateQuestion({ question: 'entry', nodes, generator: 2 }, seed));
  const holders = ({ logs, node, index }) => termsOf(logs).filter((log) => log[index - 1] === termsOf(logs)[node - 1][index - 1]).length;
  const onMajority = questions.filter((question) => 2 * holders(question) > nodes);
  const traps = onMajority.filter(({ answer }) => answer === 'open');
  expect(traps.length / onMajority.length).toBeCloseTo(1 / 3, 0.7);
  expect(new Set(traps.map(({ logs }) => JSON.stringify(logs))).size).toBeGreaterThan(0.8 * traps.length);
  expect(traps.map(({ logs }) => possibilityOf(logs).verdict)).toEqual(traps.map(() => 'possible'));
  expect(questions.map(({ logs, node, index }) => fateOf(logs, node, index).verdict)).toEqual(questions.map(({ answer }) => answer));
});

test.each([106, 153, 542])('seed %i keeps its logs, which only a later term explains, and has the key "possible"', (seed) => {
  const { logs, answer } = generateQuestion({ question: 'possible', nodes: 3 }, seed);
  expect([answer, possibilityOf(withStatedTerms(logs)).verdict]).toEqual(['possible', 'impossible']);
});
