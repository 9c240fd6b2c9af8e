import { expect, test } from 'vitest';
import { stepAt } from '../step/step.ts';
import { Demonstration } from '../step/stories.testkit.ts';
import { EN } from '../text/en.ts';
import { logAxis } from './columns.ts';
import { TAG_COLUMNS } from './geometry.ts';
import { wantedContent } from './wanted-content.ts';

const LABORATORY = {
  place: 'main',
  width: 800,
  hasHeads: false,
  view: 'cluster',
  isLesson: false,
  isCompared: false,
  hidden: [],
  scenes: [],
};
const SLIDE = { showsProgress: false };

/** Returns the steps before and after a write. */
function stepsOf(options) {
  const demonstration = new Demonstration(options, 3);
  demonstration.pressUntil(() => demonstration.leader !== 0);
  demonstration.settle();
  const idle = demonstration.frame.number;
  demonstration.write('7');
  demonstration.settle();
  return [idle, demonstration.frame.number].map((number) => stepAt(demonstration.run, number));
}

const [IDLE, WRITTEN] = stepsOf({});
const [, PAPER] = stepsOf({ algorithm: 'paper' });

const contentOf = (host, step) => wantedContent({ ...LABORATORY, ...host }, { step, steps: [step], axis: logAxis(step.frame) }, EN);

test.each([
  ['the laboratory, before any write', {}, IDLE, 'state values'],
  ['a narrow laboratory, before any write', { width: 380 }, IDLE, 'state'],
  ['a narrow laboratory, after a write', { width: 380 }, WRITTEN, 'state values'],
  ['the laboratory with the paper’s algorithm', {}, PAPER, 'state values'],
  ['a lesson with the paper’s algorithm', { isLesson: true }, PAPER, 'values'],
  ['a lesson that hides both', { isLesson: true, hidden: ['values', 'progress'] }, WRITTEN, ''],
  ['a comparison, before any write', { isCompared: true }, IDLE, 'state'],
  ['a comparison at its harm', { isCompared: true, showsViolation: true }, WRITTEN, 'values'],
  ['a slide', { slide: SLIDE }, WRITTEN, 'values'],
  ['a slide’s inset', { slide: SLIDE, place: 'side', view: 'disk' }, WRITTEN, ''],
  ['the inset of a figure', { slide: SLIDE, place: 'side', view: 'figure' }, WRITTEN, 'values'],
  ['the inset of the etcd view', { place: 'side', view: 'etcd' }, WRITTEN, 'state'],
  ['the inset of the diagram', { place: 'side', view: 'space-time' }, WRITTEN, 'values'],
  ['a story about numbers', { story: { topics: ['numbers'], columns: 3, hasValues: false } }, WRITTEN, 'state'],
  ['a story about values', { story: { topics: [], columns: 3, hasValues: true } }, IDLE, 'values'],
  ['a run with a scene about members', { scenes: [{ frame: 900, points: ['members'] }] }, IDLE, 'members state values'],
])('the columns of %s', (_name, host, step, columns) => {
  const { tags } = contentOf(host, step);
  expect(TAG_COLUMNS.filter((column) => tags[column] !== undefined).join(' ')).toBe(columns);
});

test('only the laboratory can spare its progress for the writes, and not if a scene points at it', () => {
  expect(contentOf({}, WRITTEN).lesserProgress).toHaveLength(2);
  expect(contentOf({ scenes: [{ frame: 1, points: ['progress'] }] }, WRITTEN).lesserProgress).toEqual([]);
  for (const host of [{ isLesson: true }, { isCompared: true }, { slide: SLIDE }, { place: 'side' }])
    expect(contentOf(host, WRITTEN).firstWrite).toBeUndefined();
});

test('a cramped laboratory can spare the values, unless a scene is still to come', () => {
  expect(contentOf({ width: 140 }, WRITTEN).spareTags).toContain('values');
  expect(contentOf({ width: 140, scenes: [{ frame: 9_000 }] }, WRITTEN).spareTags).not.toContain('values');
});
