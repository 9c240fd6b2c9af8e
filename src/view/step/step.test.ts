import { expect, test } from 'vitest';
import { bookmarksOf, readScenarioFile, runScenarioFile } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { differenceAt } from '../differences/differences.ts';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import { linesOf, marksOf, note, say, stepAt, stopsOf, TOPICS } from './index.ts';
import { presetRun } from './presets.testkit.ts';
import { Demonstration, narratedRun } from './stories.testkit.ts';

/** Returns the stops of a scenario with three nodes. */
function stepsOf(steps, ...options) {
  const indent = (lines) => lines.map((line) => `  ${line}\n`).join('');
  const { file } = readScenarioFile(`scenario: test\nseed: 3\ncluster:\n${indent(['voters: 3', ...options])}steps:\n${indent(steps)}`);
  const { frames, beats, trouble } = runScenarioFile(file, WITH_PROGRAMS);
  expect(trouble).toBeUndefined();
  const run = { ...narratedRun(file.cluster, frames), scenes: bookmarksOf(beats), hidesOutcomes: true };
  const stops = [];
  for (let stop = 0; stop !== undefined; stop = stopsOf(run).after(stop)) stops.push(stepAt(run, stop));
  return stops;
}

const textOf = (...steps) => steps.map(({ sentences }) => linesOf(sentences(EN)).join(' ')).join('\n');
const FIRST = 'firstTimeouts: 155 200 295';
const WRITE = ['when agreed: put x = 1 at leader', 'when value x = 1 on all: wait'];

test.each([EN, ZH])('a sentence refers to the leader and to a write by its name, in $language', (text) => {
  const { headline } = stepsOf(WRITE, FIRST)
    .find(({ kind }) => kind === 'write')
    .sentences(text);
  expect(headline.parts.flatMap(({ reference }) => reference ?? [])).toEqual([
    { type: 'node', numbers: [1] },
    { type: 'entry', numbers: [2] },
  ]);
  expect(headline.parts.map((part) => part.text).join('')).toBe(headline.text);
});

test('a value that looks like a reference stays text', () => {
  const { reason } = stepsOf(['when agreed: put x = "node 3" at 1'], FIRST).at(-1).sentences(EN);
  expect(reason.text).toContain('node 3');
  expect(reason.parts.flatMap(({ reference }) => reference ?? [])).toEqual([]);
});

test('a scene at a key event adds its sentence and marks its subject', () => {
  const step = stepsOf(['when leader: beat "Won": A note.'], FIRST).at(-1);
  expect(linesOf(step.sentences(EN))).toEqual(['Won', 'A note.', 'Node 1 wins the election and becomes leader of term 1.']);
  expect(marksOf(step.marks, 'halo')).toMatchObject([{ node: 1 }]);
});

test('a scene at a routine event marks nothing, and has only its own text', () => {
  const steps = stepsOf(['when agreed: wait', 'after 900ms: beat "Idle": A note.'], FIRST);
  expect(steps.filter(({ kind, frame }) => kind === 'routine' && frame.event.type === 'timer')).toHaveLength(1);
  expect(textOf(steps.at(-1))).toBe('Idle A note.');
  expect(steps.at(-1).marks.filter(({ isTransient }) => isTransient)).toEqual([]);
});

test('point steps add up to the subject of a scene', () => {
  const { subject } = stepsOf([...WRITE, 'beat "Here"', 'point node 2', 'point entry 1 at 3', 'point entry 2'], FIRST).at(-1);
  expect(subject.nodes).toEqual([2]);
  expect(subject.entries.map(({ node, index }) => `${index}@${node}`)).toEqual(['1@3', '2@1', '2@2', '2@3']);
});

test('a read at a new leader says that it waits for a commit', () => {
  const text = textOf(...stepsOf([...WRITE, 'crash 1', 'when leader not 1: get x at leader', 'when answered: wait'], FIRST));
  expect(text).toMatch(/has not committed an entry from its current term 2.*The read waits.*gets read index 3.*serves the read: x=1/s);
});

test('a read at a lagging follower says which entry it waits for', () => {
  const steps = [...WRITE, 'filter 1 -> 3 drop MsgApp', 'put x = 2 at 1', 'when value x = 2 on 2: get x at 3', 'after 70ms: wait'];
  expect(textOf(...stepsOf(steps, FIRST))).toContain('The read waits until entry 3 is applied; the last applied entry is 2.');
});

test('a leader with a full window says why it sends nothing', () => {
  const steps = ['when agreed: wait', 'past 20ms: put a = 1 at 1', 'after 3ms: put b = 2 at 1', 'after 3ms: put c = 3 at 1'];
  expect(textOf(stepsOf(steps, FIRST, 'maxInflightMsgs: 2').at(-1))).toContain('It cannot send to nodes 2 and 3 yet: the window');
});

test('a stale lease read with exact clocks is explained by the periodic check', () => {
  const steps = ['when agreed: let old = leader', 'put x = 1 at old', WRITE[1], 'after 50ms to 350ms: partition old | rest'];
  const read = ['when established not old: put x = 2 at leader', 'when answered 2: get x at old'];
  const text = textOf(stepsOf([...steps, ...read], 'preVote: on', 'checkQuorum: on', 'leaseReads: on').at(-1));
  expect(text).toMatch(/^A read returned a stale value at node \d\..*checks its quorum only periodically/);
  expect(text).not.toMatch(/drift|fault model/);
});

test('a candidate that loses is explained as a difference from the paper', () => {
  const step = stepsOf(
    ['when agreed: partition 3 | rest', 'put x = 1 at 1', 'when answered: heal-all', 'campaign 3', 'when node 3 is follower: wait'],
    FIRST,
  ).at(-1);
  expect(textOf(step)).toMatch(/^Node 3 loses the election\..*in the paper/);
  expect(differenceAt(step.frame, step.previous)).toEqual({ type: 'voteLost' });
});

test('the check that is marked is the one of the step, also for a heartbeat of the paper', () => {
  const { run } = presetRun('paper-figure-7');
  expect(marksOf(stepAt({ ...run, scenes: [] }, 14).marks, 'check')).toMatchObject([{ node: 7, check: { result: 'failed' } }]);
});

test('a further topic supplies its own sentence and mark', () => {
  const demo = new Demonstration({}, 1);
  demo.act({ type: 'pause', node: 2 });
  const topic = {
    narrate: ({ command }) => command && say('A long pause.'),
    marks: ({ subject }) => subject.nodes.map((id) => note(id, () => 'asleep')),
  };
  const step = stepAt({ ...demo.run, topics: [topic, ...TOPICS] }, demo.frame.number);
  expect([textOf(step), marksOf(step.marks, 'note')[0].describe(EN)]).toEqual(['A long pause.', 'Node 2: asleep']);
});

test('playback abbreviates a burst of writes, but not writes that wait for each other', () => {
  const typesOf = (waits) => {
    const demo = new Demonstration({}, 4);
    demo.settle();
    for (const value of '12345') {
      demo.write(value);
      if (waits) demo.settle();
    }
    return demo.run.moments().map(({ type }) => type);
  };
  expect(typesOf(true).filter((type) => type === 'commit')).toHaveLength(5);
  expect(typesOf(false)).toContain('writes');
});
