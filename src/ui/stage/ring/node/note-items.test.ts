import { expect, test } from 'vitest';
import { settledRun } from '#testkit/sim/run';
import { EN } from '#view/text';
import { badgeWordings, noteItems } from './note-items.ts';

const { world, leader } = settledRun({ voters: 3 });
const node = world.head.nodes[leader - 1];
const CONTEXT = { text: EN, setup: world.setup, few: false, cause: undefined, isAboutVotes: false, timerWidth: undefined };
const CAUSE = { type: 'words', tone: 'message', wordings: ['RequestVote'] };
const VOTES = { of: 'votes', index: 0, halves: [{ voters: [1, 2, 3], have: [1], needed: 2 }] };
const VOTED = { words: () => 'voted for 3', concepts: ['votes'] };

const noteOf = (context, model) =>
  noteItems({ ...CONTEXT, ...context }, { node, role: 'leader', news: {}, ...model }).map((item) =>
    item.type === 'words' ? item.wordings[0] : item.type,
  );

test('a note shows the cause, or else a tally, or else other news', () => {
  expect(noteOf({ cause: CAUSE }, { majority: VOTES, notes: [VOTED] })).toEqual(['RequestVote']);
  expect(noteOf({}, { majority: VOTES, notes: [VOTED] })).toEqual(['tally']);
  expect(noteOf({}, { notes: [VOTED] })).toEqual(['voted for 3']);
});

test('the votes stay beside the cause in a scene that points at them', () => {
  expect(noteOf({ cause: CAUSE, isAboutVotes: true }, { majority: VOTES, notes: [VOTED] })).toEqual([
    'RequestVote',
    'voted for 3',
    'tally',
  ]);
});

test('a pause stays beside the cause', () => {
  expect(noteOf({ cause: CAUSE }, { node: { ...node, paused: true } })).toEqual(['RequestVote', 'paused']);
});

test('the badge of a replaced leader says so', () => {
  expect(badgeWordings(CONTEXT, { node, role: 'leader', crashed: false, standing: 'stale' })[0]).toBe('stale leader');
});
