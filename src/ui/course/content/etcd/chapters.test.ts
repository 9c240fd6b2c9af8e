/** Checks what the chapters say about their runs. The tests in `../chapters` check the form of both courses. */
import { describe, expect, test } from 'vitest';
import { PRESETS, questionsOf, readExpression, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { builtInSource, chapterRunSource } from '../../lesson/course-content.ts';
import { chapterProgress, placeToContinue } from '../../lesson/progress/chapter-progress.ts';
import { pictureStep } from '../../slides/pictures/scene.ts';
import { linksIn } from '../../slides/slide-inline.tsx';
import { activitiesOf, COURSE_CHAPTERS, chapterAfter, chapterNumber, chapterOf } from '../chapters/chapters.ts';
import { courseSection } from '../chapters/sections.ts';
import { ETCD_CHAPTERS } from './chapters.ts';

const PARTS = ETCD_CHAPTERS.flatMap(({ parts }) => parts);
const SECTIONS = PARTS.filter(({ kind }) => kind === 'explanation').map(({ id }) => id);
const SCENARIOS = PARTS.filter(({ kind, isExercise }) => kind === 'lessons' && !isExercise).map(({ id }) => id);
const EXERCISES = PARTS.filter(({ isExercise }) => isExercise).map(({ id }) => id);

const play = (id) => runLesson(builtInSource(id), 'en', WITH_PROGRAMS).run;
const anyNode = (condition) => [1, 2, 3].map((node) => `(${condition.replaceAll('N', node)})`).join(' or ');
const progressIs = (follower, state) => (frame) =>
  frame.nodes.some(({ progress }) => progress?.some((each) => each.id === follower && each.state === state));

/** By run and scene: expressions, or functions of the frame. */
const CLAIMS = {
  'inside-write': {
    'The leader receives a write': 'inflight(3, 0, "MsgApp") == 2 and nodes[3].durable == 1',
    'The follower syncs, then replies': anyNode('inflight(N, 3, "MsgAppResp") == 1 and nodes[N].durable == 2'),
  },
  'async-writes': { 'Committed before the leader’s fsync': 'nodes[leader].commit > nodes[leader].durable' },
  'inside-election': {
    'Node 1 times out': 'nodes[1].vote == 1 and inflight() == 0',
    'Node 2 votes': 'nodes[2].vote == 1 and inflight(2, 1) == 0',
  },
  'inside-raftexample': { 'The next PUT gets no response': 'leaders == 0' },
  'etcd-pipeline': { 'A write takes the pipeline': 'inflight(0, leader, "MsgProp") == 1' },
  'one-connection': { 'The follower times out': 'count("candidate") == 1 and inflight(0, 0, "MsgSnap") == 1' },
  'two-connections': { Installed: 'term == 1' },
  unreachable: { 'Reported as unreachable': (frame) => [1, 2, 3].filter((node) => progressIs(node, 'StateProbe')(frame)).length === 1 },
  'log-repair': { 'Conflicting logs': 'nodes[1].last == 4 and nodes[1].commit == 2' },
  'flow-control': {
    Probe: progressIs(3, 'StateProbe'),
    'The window is full': progressIs(3, 'StateReplicate'),
    Snapshot: progressIs(3, 'StateSnapshot'),
  },
  'unit-disk': { 'Written, but not yet safe': 'nodes[2].last == 2 and nodes[2].durable == 1 and inflight(2, 1) == 0' },
  'inside-restart': { 'Recovery from disk': anyNode('nodes[N].starts == 2 and nodes[N].commit < nodes[N].last') },
  'torn-entry': { 'The record is truncated': 'nodes[1].up and nodes[1].last == 4' },
  'flipped-bit': { 'The node refuses to start': anyNode('not nodes[N].up') },
  'inside-snapshot': { 'Too far behind': anyNode('not nodes[N].up and nodes[N].last < nodes[leader].snapshot') },
  'etcd-put': { 'A put becomes an entry': 'inflight(0, leader, "MsgProp") == 1' },
  'inside-read': { 'The read is served': 'nodes[1].last == 2 and nodes[2].last == 2 and nodes[3].last == 2' },
  'inside-membership': {
    'Saved, but not in effect': 'nodes[leader].voters == 3 and nodes[leader].durable == 2',
    ApplyConfChange: 'nodes[leader].voters == 4 and nodes[leader].commit == 2',
  },
  'etcd-watch': { 'The new watch is canceled': (frame) => JSON.stringify(frame).includes('required revision has been compacted') },
  'etcd-lease': { 'The leader crashes after 2 seconds': 'leaders == 0' },
  'two-regions': { 'One node, two replicas': 'not nodes[1].up' },
  'region-epochs': { 'Between proposal and commit': 'nodes[leader].last == nodes[leader].commit + 2' },
  'region-asleep': { 'No election': 'leaders == 0 and count("follower") == 2' },
};

test.each(SCENARIOS)('%s plays in its chapter, and shows what its introduction says', (id) => {
  const run = play(id);
  expect(run.expectations.filter(({ ok }) => !ok)).toEqual([]);
  expect(questionsOf(run)).toEqual([]);
  for (const [scene, claim] of Object.entries(CLAIMS[id])) {
    const frame = run.frames[pictureStep(run, { run: id, scene }).frame];
    expect(typeof claim === 'string' ? readExpression(claim).holds(frame) : claim(frame), scene).toBe(true);
  }
});

test('one rejection is enough to repair the old leader’s log', () => {
  const messages = play('log-repair').frames.flatMap(({ flights }) => flights);
  const rejections = messages.filter(({ message }) => message.type === 'MsgAppResp' && message.from === 1 && message.reject);
  expect(new Set(rejections.map(({ id }) => id)).size).toBe(1);
});

describe.each(SECTIONS)('%s', (id) => {
  const namesIn = (language) => Object.values(courseSection(id, language)).join().match(/`.+?`/g).sort();

  test('names a source file, and the same identifiers in both languages', () => {
    expect(courseSection(id, 'en').reason).toMatch(/\*\*In the source\.\*\* .*\.(go|rs)`/);
    expect(namesIn('zh')).toEqual(namesIn('en'));
  });

  test('is followed by a run or an exercise, or links to scenarios that exist', () => {
    const linked = linksIn(courseSection(id, 'en').reason).map(({ target }) => target.slice(1));
    expect(PRESETS.map((preset) => preset.id)).toEqual(expect.arrayContaining(linked));
    if (linked.length === 0) expect(PARTS[PARTS.findIndex((part) => part.id === id) + 1].kind).toBe('lessons');
  });
});

test('the exercises are played from the lessons’ own files', () => {
  expect(EXERCISES).toHaveLength(12);
  expect(EXERCISES.filter((id) => chapterRunSource(id) !== undefined)).toEqual([]);
});

test('a lesson that was finished earlier counts for its chapter', () => {
  const id = '12f-inside-a-restart';
  expect(chapterProgress({ [id]: -1 }, chapterOf({ id }))).toMatchObject({ status: 'begun', done: 1 });
});

test('the first course neither waits for this one, nor is advanced by it', () => {
  const finished = (chapters) => Object.fromEntries(chapters.flatMap(activitiesOf).map(({ id }) => [id, -1]));
  expect(placeToContinue(finished(COURSE_CHAPTERS))).toBeUndefined();
  expect(placeToContinue(finished(ETCD_CHAPTERS))).toEqual(placeToContinue({}));
});

test('each course numbers its own chapters, and ends with its last one', () => {
  expect(ETCD_CHAPTERS.map(chapterNumber)).toEqual([1, 2, 3, 4, 5, 6, 7]);
  expect(ETCD_CHAPTERS.map(chapterAfter)).toEqual([...ETCD_CHAPTERS.slice(1), undefined]);
  expect(chapterAfter(COURSE_CHAPTERS.at(-1))).toBeUndefined();
});
