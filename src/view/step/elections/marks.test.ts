import { expect, test } from 'vitest';
import { namedMeters, tallyNotes } from '../../stage/tally.ts';
import { EN } from '../../text/en.ts';
import { marksOf, markTexts } from '../mark.ts';
import { presetRun } from '../presets.testkit.ts';
import { stepAt } from '../step.ts';

const marksAt = (id, step) => stepAt(presetRun(id).run, step).marks;

test('a candidate whose vote waits for its disk is not said to have no votes', () => {
  const [{ majority, describe }] = marksOf(marksAt('leader-crash', 96), 'tally', 4);
  expect(namedMeters(majority, EN)[0].dots[0]).toEqual({ id: 4, state: 'pending' });
  expect(describe(EN)).toMatch(/^Node 4: saving its vote;/);
});

test('votes of different terms name their terms', () => {
  const run = { ...presetRun('leader-crash').run, scenes: [{ frame: 96, name: 'Votes', points: ['votes'] }] };
  expect(markTexts(stepAt(run, 96).marks, EN)).toEqual(
    expect.arrayContaining(['Node 4: votes for 4, in term 2', 'Node 2: votes for 3, in term 1']),
  );
});

test('a leader is marked in the step in which it aborts a transfer', () => {
  const isMarked = (step) => markTexts(marksAt('transfer-timeout', step), EN).includes('Node 2: transfer to 3 aborted');
  expect([43, 44, 45].filter(isMarked)).toEqual([44]);
});

test('a node that has forgotten its vote says that it has none', () => {
  expect(markTexts(marksAt('vote-not-saved', 14), EN)).toContain('Node 3: no vote');
});

test('the tally of a quorum check says what its dots are', () => {
  const [{ majority }] = marksOf(marksAt('lease-drift', 75), 'tally', 1);
  expect(tallyNotes(majority, EN)[0][0].text).toBe('active');
});
