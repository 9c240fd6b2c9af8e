/** Generated runs of every kind give a lesson that plays, and that has the run's frames at all its scenes. */
import '#testkit/page-features';
import { expect, test, vi } from 'vitest';
import { Random } from '#raft';
import { changesFor } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { openTestSession } from '#testkit/session/session';
import { EN, fetchChinese } from '#view/text';
import { openCompared, scenarioOf } from '../../../compare/comparison.testkit.ts';
import { isPrediction } from '../lesson-scene.ts';
import { expectOutcomeOf, played } from './lesson-of-link.testkit.ts';
import { lessonOfLink } from './lesson-of-link.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

const ZH = await fetchChinese();
const RUNS_PER_KIND = sampleSize(20, 3);
const HARMS_WANTED = sampleSize(12, 3);

const put = (node, value) => ({ type: 'request', node, op: { type: 'put', key: 'x', value: `${value}` } });

function randomCommand(random, session) {
  const { nodes, manual } = session.frame(session.store.getState().cursor);
  const { id: node, health } = nodes[random.below(nodes.length)];
  const leader = nodes.findLast((each) => each.state === 'StateLeader' && each.health === 'up')?.id ?? node;
  const write = session.setup().etcd ? { type: 'run', node, line: 'etcdctl put x 1' } : put(leader, random.below(100));
  const commands = [
    write,
    write,
    { type: health === 'up' ? 'crash' : 'restart', node },
    { type: 'partition', groups: [[leader], nodes.map(({ id }) => id).filter((id) => id !== leader)] },
    { type: 'heal-all' },
    { type: 'cut', from: node, to: (node % nodes.length) + 1, both: true },
    ...(manual === undefined ? [] : [{ type: 'timeout', node }, { type: 'timeout', node }, { type: 'drop-all' }]),
  ];
  return commands[random.below(commands.length)];
}

/** Gives commands as a user does, with some steps between them. */
async function playAtRandom(session, random, { isManual, commands }) {
  if (isManual) await session.tryAct({ type: 'manual', on: true });
  for (let given = 0; given < commands; given++) {
    await session.tryAct(randomCommand(random, session));
    for (let round = isManual ? random.below(4) : 0; round > 0; round--) await session.tryAct({ type: 'deliver-all' });
    await session.runTo(session.store.getState().cursor + random.below(60));
  }
}

async function openOwnCluster(session, cluster, seed) {
  await session.openScenario({ ...scenarioOf([], cluster), seed }, 40);
}

const KINDS = {
  'etcd’s Raft': (session, seed) => openOwnCluster(session, ['voters: 5'], seed),
  'the paper’s Raft': (session, seed) => openOwnCluster(session, ['algorithm: paper'], seed),
  'a preset with scenes': (session) => session.openLink('#leader-crash?step=60'),
  'given logs': (session) => session.openLink('#paper-figure-7?step=8'),
  etcd: (session) => session.openLink('#etcd-put?step=120'),
  regions: (session) => session.openLink('#two-regions?step=120'),
};

function expectStory(steps, link) {
  expect(
    steps.map(({ frame }) => frame),
    link,
  ).toEqual([...new Set(steps.map(({ frame }) => frame))].sort((a, b) => a - b));
  for (const { name, note } of steps)
    expect(`${name} ${note}`, link).not.toMatch(/This follows|(?<!“)(?:Cut \d|Crash node|Write x)|undefined|[\uFDD0\uFDD1]/);
}

const CASES = Object.keys(KINDS).flatMap((kind) => (/Raft|logs/.test(kind) ? ['timed', 'Manual'] : ['timed']).map((mode) => [kind, mode]));

test.each(CASES)('%s, %s', async (kind, mode) => {
  for (let seed = 1; seed <= RUNS_PER_KIND; seed++) {
    const random = new Random(
      seed,
      CASES.findIndex((each) => each[0] === kind && each[1] === mode),
    );
    const { session } = await openTestSession();
    await KINDS[kind](session, seed);
    await playAtRandom(session, random, { isManual: mode === 'Manual', commands: 2 + random.below(5) });
    const link = await session.share();
    const lesson = await lessonOfLink(link, seed % 3 === 0 ? ZH : EN);
    expect(lesson, link).toHaveProperty('source');
    const { steps, frames, scenario } = played(lesson.source);
    expectStory(steps, link);
    // The first slide of a user's own cluster stands at a command, before any outcome.
    if (/Raft/.test(kind)) expect(isPrediction(steps[0]) || frames[steps[0].frame].event.type === 'command', link).toBe(true);
    expect(scenario.acts, link).toEqual(session.scenario().acts);
    await session.runTo(Math.max(...steps.map(({ frame }) => frame)));
    for (const { frame } of steps) expect(frames[frame].hash, link).toBe(session.frame(frame).hash);
    session.dispose();
  }
});

async function expectLessonOfComparison(link) {
  const lesson = await lessonOfLink(link, EN);
  expect(lesson, link).toHaveProperty('source');
  await expectOutcomeOf(link, lesson.source);
  const { steps } = played(lesson.source);
  expectStory(steps, link);
  expect(steps.at(-1).name, link).not.toContain(' versus ');
}

test('a timed comparison ends at its harm or its outcomes', async () => {
  await expectLessonOfComparison('#figure-8?step=0&versus=brokenRules');
  for (let seed = 1; seed <= RUNS_PER_KIND; seed++) {
    const random = new Random(seed);
    const { session, comparison } = await openCompared();
    await openOwnCluster(session, ['voters: 3', 'algorithm: paper'], seed);
    await playAtRandom(session, random, { isManual: false, commands: 5 });
    const changes = changesFor(session.setup());
    await comparison.open(`change ${changes[random.below(changes.length)].id}`);
    await expectLessonOfComparison(await session.share());
    session.dispose();
  }
});

/** Random changes of a rule seldom do harm, so this searches among them. */
test('a Manual comparison ends at its harm', async () => {
  let harms = 0;
  for (let seed = 1; harms < HARMS_WANTED && seed <= 40 * HARMS_WANTED; seed++) {
    const { session, comparison } = await openCompared();
    await openOwnCluster(session, ['voters: 3', 'algorithm: paper'], seed);
    await playAtRandom(session, new Random(seed), { isManual: true, commands: 9 });
    for (const { id } of changesFor(session.setup())) {
      await comparison.open(`change ${id}`);
      const link = await session.share();
      if (!(await comparison.showOutcome())) continue;
      harms += 1;
      await expectLessonOfComparison(link);
      break;
    }
    session.dispose();
  }
  expect(harms).toBe(HARMS_WANTED);
});
