/** Compares the marks of random runs with their frames. */
import { expect, test } from 'vitest';
import { framesOfActs } from '#scenario';
import { entryAt, nodeIn, nodeOf } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { randomScenario } from '#testkit/scenario/sample/random';
import { entryLabel } from '../log/contents.ts';
import { messageContent } from '../stage/message-content.ts';
import { namedMeters } from '../stage/tally.ts';
import { EN } from '../text/en.ts';
import { marksOf, stepAt } from './index.ts';
import { presetRun } from './presets.testkit.ts';
import { Demonstration, narratedRun } from './stories.testkit.ts';

const RANDOM = Array.from({ length: 25 }, (_, seed) => randomScenario(seed + 1)).map((scenario) =>
  narratedRun(scenario.cluster, playedOnce(scenario, framesOfActs(scenario) + 200).frames),
);
const PRESETS = ['figure-11', 'joint-consensus', 'learner', 'follower-far-behind', 'snapshot-loop'].map((id) => presetRun(id).run);
const STEPS = [...RANDOM, ...PRESETS].flatMap((run) =>
  run
    .keyEvents()
    .frames()
    .map((number) => stepAt(run, number)),
);

/** Returns each mark of a shape with its node and step. */
function drawn(shape, isWanted = () => true) {
  const found = STEPS.flatMap((step) =>
    marksOf(step.marks, shape)
      .filter(isWanted)
      .map((mark) => ({ mark, step, node: nodeOf(step.frame.nodes, mark.node) })),
  );
  expect(found.length).toBeGreaterThan(50);
  return found;
}

test('a row shows values that its node has applied, and counts the others', () => {
  const wrong = drawn('tag', ({ column }) => column === 'values').filter(({ mark, node: { pairs } }) => {
    const lines = mark.lines(EN).filter((line) => line !== 'empty');
    const more = Number(/^\+(\d+) more$/.exec(lines.at(-1))?.[1] ?? 0);
    const shown = more > 0 ? lines.slice(0, -1) : lines;
    const all = [...pairs].map((pair) => pair.join('=').replaceAll('\n', '↵'));
    return (
      shown.length + more !== pairs.size || !shown.every((line) => all.some((pair) => line.split('…').every((part) => pair.includes(part))))
    );
  });
  expect(wrong.map(({ mark }) => mark.describe(EN))).toEqual([]);
});

test('a tally has a dot for each voter, filled for what its node has counted', () => {
  for (const {
    mark: { majority },
    node,
    step,
  } of drawn('tally')) {
    const before = nodeOf(step.previous.nodes, node.id);
    // At the deciding event the node has already forgotten its count.
    if (before.state !== node.state || before.conf !== node.conf || before.reads !== node.reads || node.state === 'StateFollower') continue;
    const stateOf = (id) => {
      const [vote, peer] = [node.votes, node.progress].map((all) => all.find((each) => each.id === id));
      const isSaving =
        majority.of === 'votes' ? vote === undefined : majority.of === 'copies' && Math.max(node.stable, peer.match) < majority.index;
      if (id === node.id && isSaving) return 'pending';
      if (majority.of.endsWith('votes')) return vote === undefined ? 'empty' : vote.granted ? 'filled' : 'struck';
      const read = node.reads?.find(({ waitsFor }) => waitsFor === 'majority');
      return {
        copies: peer.match >= majority.index,
        contacts: peer.recentActive || id === node.id,
        confirmations: read?.confirmedBy.includes(id),
      }[majority.of]
        ? 'filled'
        : 'empty';
    };
    const configurations = [node.conf.votersOutgoing, node.conf.voters].filter(({ length }) => length <= 9);
    const slots = configurations.flatMap((voters) =>
      ['filled', 'pending', 'empty', 'struck'].flatMap((state) =>
        voters.filter((id) => stateOf(id) === state).map((id) => ({ id: state === 'empty' ? undefined : id, state })),
      ),
    );
    expect(namedMeters(majority, EN).flatMap(({ dots }) => dots)).toEqual(slots);
  }
});

test('a row lists the members of the configuration that its node uses', () => {
  for (const {
    mark,
    node: { id, conf },
  } of drawn('tag', ({ column }) => column === 'members')) {
    expect(mark.describe(EN).match(/\d+/g).map(Number)).toEqual([id, ...conf.votersOutgoing, ...conf.voters, ...conf.learners]);
  }
});

test('a configuration cell lists the members that result when it is applied', () => {
  const applied = STEPS.filter(({ setup }) => setup.membership !== 'paper').flatMap(({ frame, history }) =>
    frame.facts.flatMap((fact) => {
      const entry = fact.type === 'ConfApplied' && entryAt(nodeOf(frame.nodes, nodeIn(frame)).log, fact.index);
      return entry ? [[history.configurationOf(entry), fact.conf]] : [];
    }),
  );
  expect(applied.length).toBeGreaterThan(10);
  for (const [shown, real] of applied) expect(shown).toEqual(real);
});

test('a snapshot block covers the discarded entries, and has the index and the values that the snapshot has', () => {
  let sent = 0;
  for (const {
    mark: { snapshot, compacted },
    node,
    step,
  } of drawn('snapshot')) {
    expect(compacted).toBe(node.log.snapshot.index);
    expect(snapshot.index).toBeGreaterThanOrEqual(node.durable.snapshot.index);
    expect(snapshot.term).toBe((entryAt(node.log, snapshot.index) ?? node.log.snapshot).term);
    const real = step.frame.flights.find(({ message }) => message.snapshot?.metadata.index === snapshot.index)?.message.snapshot;
    if (real === undefined) continue;
    expect(snapshot.values).toEqual(new Map(JSON.parse(new TextDecoder().decode(real.data))[0]));
    sent += 1;
  }
  expect(sent).toBeGreaterThan(5);
});

test('above nine voters a tally is a bar with a tick at the majority', () => {
  const demo = new Demonstration({ voters: 11 }, 1);
  const [{ majority }] = marksOf(stepAt(demo.run, demo.press().number).marks, 'tally');
  expect(namedMeters(majority, EN)).toMatchObject([{ dots: [], bar: { filled: 1 / 11, tick: 6 / 11 } }]);
});

test('a retried request has its serial number in both entries, and the second is a duplicate', () => {
  const { frame, history } = stepAt(presetRun('exactly-once').run, 76);
  const cells = [2, 4].map((index) => [entryLabel(EN, entryAt(frame.nodes[1].log, index), history, 10), history.isDuplicate(index)]);
  expect(cells).toEqual([
    ['#1 x=1?', false],
    ['#1 x=1?', true],
  ]);
});

test('a step does not know what later steps have found out', () => {
  const { run } = presetRun('exactly-once');
  stepAt(run, 76);
  const { frame, history } = stepAt(run, 33);
  expect([history.serialOf(entryAt(frame.nodes[1].log, 2)), history.isDuplicate(4)]).toEqual([undefined, false]);
});

test('messages name neither entries nor commits that a lesson hides', () => {
  const demo = new Demonstration({}, 1);
  demo.settle();
  const labels = (hidden) =>
    JSON.stringify(
      demo.world.frames.flatMap(({ flights }) => flights.map(({ message }) => messageContent(message, undefined, EN, { hidden }))),
    );
  expect(labels([])).toMatch(/no-op.*commit 1/);
  expect(labels(['commits', 'logs'])).not.toMatch(/no-op|commit/);
});

function sceneStep(id, name) {
  const { run, scenes } = presetRun(id);
  return stepAt(run, scenes.find((scene) => scene.name === name).frame);
}

test.each([
  ['joint-consensus', 6, 'joint'],
  ['learner', 6, 'add L4'],
  ['learner', 14, 'add learner 4'],
  ['learner', 6, 'add 4'],
  ['learner', 9, 'promote 4'],
])('in %s, a cell of %i letters names a change of members as “%s”', (id, room, label) => {
  const { run, scenes } = presetRun(id);
  const { frame, history } = stepAt(run, scenes.at(-1).frame);
  expect(frame.nodes.flatMap(({ log }) => log.buffer.slice(0, log.length).map((entry) => entryLabel(EN, entry, history, room)))).toContain(
    label,
  );
});

test('an entry that leaves a joint configuration with a learner is named in words', () => {
  const entry = { term: 1, index: 5, type: 'EntryConfChangeV2', data: undefined };
  const history = {
    configurationOf: () => ({ voters: [1, 3, 4], votersOutgoing: [], learners: [2] }),
    configurationBefore: () => undefined,
  };
  expect([14, 6].map((room) => entryLabel(EN, entry, history, room))).toEqual(['leave joint', 'config']);
});

test('a change of progress is marked with its cause, also without a scene', () => {
  const { run } = presetRun('flow-control');
  const state = marksOf(stepAt({ ...run, scenes: [] }, 56).marks, 'tag', 3).find(({ column }) => column === 'state');
  expect([state.tone, ...state.lines(EN).slice(0, 2)]).toEqual(['subject', 'replicate → probe', 'unreachable']);
});

test('a full window has its slots', () => {
  const state = marksOf(sceneStep('flow-control', 'The window is full').marks, 'tag', 3).find(({ column }) => column === 'state');
  expect(state.window).toEqual({ used: 2, size: 2 });
});

test('only a scene about progress shows a window that is not full', () => {
  const { run, scenes } = presetRun('flow-control');
  const scene = scenes.find(({ name }) => name === 'Replicate');
  const windowWith = (points) => {
    const { marks } = stepAt({ ...run, scenes: [{ ...scene, points }] }, scene.frame);
    return marksOf(marks, 'tag', 3).find(({ column }) => column === 'state')?.window;
  };
  expect([windowWith(['progress']), windowWith([])]).toEqual([{ used: 1, size: 2 }, undefined]);
});

test('the cell of a direct switch names the members that it adds', () => {
  const { frame, history } = sceneStep('figure-10', 'Two configurations');
  expect(entryLabel(EN, entryAt(nodeOf(frame.nodes, 3).log, 2), history, 20)).toBe('add 4, 5');
});

test('a row says how far its slow disk has synced', () => {
  const { marks } = sceneStep('slow-disk', 'No added latency');
  expect(
    marksOf(marks, 'tag', 4)
      .find(({ column }) => column === 'status')
      .lines(EN),
  ).toEqual(['slow disk', 'synced to 4']);
});

test.each([
  ['log-repair', 171, 1, ['hint: index 4, term 1', 'next 5 → 3']],
  ['flow-control', 47, 3, ['replicate', 'window full']],
])('a scene about progress in %s at step %i marks only the tag of node %i', (id, frame, node, lines) => {
  const { marks } = stepAt({ ...presetRun(id).run, scenes: [{ frame, name: '', points: ['progress'] }] }, frame);
  const marked = marksOf(marks, 'tag').filter(({ tone }) => tone === 'subject');
  expect(marked.map((tag) => [tag.node, tag.lines(EN)])).toEqual([[node, lines]]);
  expect([...marksOf(marks, 'trigger'), ...marksOf(marks, 'check')]).toEqual([]);
});
