import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { branchVersus, PRESETS, runScenario } from '#scenario';
import { leaderOf, Stops } from '#sim';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { randomRun } from '#testkit/scenario/transfer/random-run';
import { memoryStorage, testPool } from '#testkit/session/session';
import { WHOLE_ZH as ZH } from '#testkit/view/text/whole-catalogue';
import { EN } from '#view/text';
import { comparisonState } from '../state/comparison/comparison.ts';
import { compare, framesShown, openCompared, outcomesOf, scenarioOf } from './comparison.testkit.ts';
import { outcomesAt } from './outcomes.ts';

const STALE_CANDIDATE = [
  ...['manual on', 'timeout 1', 'deliver-all', 'partition 5 | rest', 'put x = 1 at 1', 'deliver-all'],
  ...['crash 1', 'heal-all', 'timeout 5', 'deliver-all', 'put x = 2 at 5', 'deliver-all'],
];
const CRASH = ['when agreed: put x = 1 at leader', 'after 100ms: crash leader'];
const THREE_NODES = ['voters: 3', 'firstTimeouts: 155 295 295'];
const WRITE = { type: 'request', node: 2, op: { type: 'put', key: 'y', value: '9' } };

const numbers = (comparison) => framesShown(comparison).map(({ number }) => number);
const texts = (outcome, key) => outcome.lines.find((line) => line.key.includes(key)).cells.map((cell) => cell?.text.text);
const commands = (session) => session.scenario().acts.map(({ command }) => command.type);

test('a command that adds a learner in one run and demotes a voter in the other gets a line for each', async () => {
  const steps = ['when agreed: add-machine', 'after 20ms: conf-change at leader learner 4'];
  const outcome = await outcomesOf(await compare(scenarioOf(steps, THREE_NODES.slice(0, 1)), 'voters 4'));
  const [committed, absent] = [expect.stringMatching(/^Committed/), 'Not given in this run.'];
  expect(texts(outcome, 'Add learner 4')).toEqual([committed, absent]);
  expect(texts(outcome, 'Demote node 4')).toEqual([absent, committed]);
});

test('a command ends the search for the outcomes, and is given at the step shown', async () => {
  const { comparison, session } = await compare(scenarioOf(CRASH), 'preVote on');
  await comparison.seek(0, 20);
  const unsubscribe = session.store.subscribe(({ lookingFor }) => {
    if (lookingFor === null) return;
    unsubscribe();
    void session.act(WRITE);
  });
  await comparison.showOutcome();
  await session.idle();
  expect(session.scenario().acts).toMatchObject([{ after: 20, command: WRITE }]);
});

describe('the first difference', () => {
  test('is the vote that only the changed rule grants', async () => {
    const { comparison } = await compare(scenarioOf(STALE_CANDIDATE, ['algorithm: paper']), 'change vote-for-any-log');
    const { node } = comparison.difference();
    expect(framesShown(comparison).map(({ nodes }) => nodes[node - 1].vote)).toEqual([0, 5]);
  });

  test('is the command that is left out', async () => {
    const { comparison } = await compare(scenarioOf(CRASH), 'without 2');
    const { node } = comparison.difference();
    expect(framesShown(comparison).map(({ nodes }) => nodes[node - 1].health)).toEqual(['down', 'up']);
  });

  test('skips a first election that has ended alike', async () => {
    const steps = ['when agreed: partition 3 | rest', 'put x = 1 at 1', 'after 700ms: heal-all'];
    const { comparison } = await compare(scenarioOf(steps, THREE_NODES), 'preVote on');
    const { node, isAfterFirstCommand } = comparison.difference();
    const roles = framesShown(comparison).map(({ nodes }) => nodes[node - 1].state);
    expect([node, isAfterFirstCommand]).toEqual([3, true]);
    expect(roles[0] === 'StateCandidate' || roles[1] === 'StatePreCandidate').toBe(true);
  });

  test.each(['#double-vote', '#read-too-early'])('comes no later than the violation of %s', async (fragment) => {
    const { comparison, session } = await openCompared({ fragment });
    await comparison.open('brokenRules');
    const [frame] = comparison.difference().frames;
    expect(session.frame(frame - 1).violations).toEqual([]);
  });

  test('does not exist if the rule never applies', async () => {
    const testSession = await compare(scenarioOf(CRASH), 'brokenRules M01');
    expect([testSession.comparison.difference(), (await outcomesOf(testSession)).differs]).toEqual([undefined, false]);
  });
});

describe('the outcomes', () => {
  test('are told once for the same frames and language', async () => {
    const { comparison } = await compare(scenarioOf(CRASH), 'without 2');
    await comparison.showOutcome();
    const open = { ...comparison.store.getState().runs, comparison };
    const outcome = outcomesAt(open, numbers(comparison), EN);
    expect(outcomesAt(open, numbers(comparison), EN)).toBe(outcome);
    expect(outcomesAt(open, numbers(comparison), ZH).headlines).not.toEqual(outcome.headlines);
    expect(outcomesAt(open, [0, 0], EN).headlines).not.toEqual(outcome.headlines);
  });

  test('show that only a no-op commits the write of a crashed leader', async () => {
    const steps = ['when agreed: wait', 'past 100ms: put x = 1 at 1', 'when nodes[2].durable == 1 and nodes[3].durable == 1: crash 1'];
    const outcome = await outcomesOf(await compare(scenarioOf(steps, [...THREE_NODES, 'algorithm: paper']), 'change no-op-on-election'));
    expect(texts(outcome, 'x=1')).toEqual([expect.stringMatching(/not committed/), expect.stringMatching(/^Committed by node [23]/)]);
  });

  test('set the same request side by side', async () => {
    const outcome = await outcomesOf(await compare(scenarioOf(STALE_CANDIDATE, ['algorithm: paper']), 'change vote-for-any-log'));
    expect(outcome.hasViolation).toEqual([false, true]);
    expect(outcome.headlines[1].text).toBe('An acknowledged write is lost: x=1.');
    expect(texts(outcome, 'x=2')).toEqual([expect.stringMatching(/^Refused/), expect.stringMatching(/acknowledged/)]);
  });

  test('say that a request was not given', async () => {
    expect(texts(await outcomesOf(await compare(scenarioOf(CRASH), 'without 1')), 'x=1')[1]).toBe('Not given in this run.');
  });

  test('cover the same time', async () => {
    const testSession = await compare(scenarioOf(['when agreed: write-every 50ms', 'after 200ms: crash leader']), 'electionTick 600');
    const outcome = await outcomesOf(testSession);
    expect(Math.abs(testSession.session.now() - testSession.second.now())).toBeLessThanOrEqual(1);
    expect(outcome.lines.find(({ key }) => key === 'start').differs).toBe(true);
  });

  const broken = PRESETS.filter(({ text }) => /^\s+brokenRules:/m.test(text) && !/^\s+regions:/m.test(text));

  test.each(broken.map(({ id }) => id))('of %s differ from those of correct Raft, which has no violation', async (id) => {
    const testSession = await openCompared({ fragment: `#${id}?versus=brokenRules` });
    const { hasViolation, differs } = await outcomesOf(testSession);
    expect([hasViolation[1], differs, testSession.comparison.difference() !== undefined]).toEqual([false, true, true]);
  });
});

describe('each side is the run that its scenario makes alone', () => {
  const CHANGES = ['preVote on', 'brokenRules M04', 'algorithm paper', 'voters 4', 'latency 20ms', 'without 2', 'electionSpread 0'];
  const move = fc.constantFrom('next', 'next', 'next', 'back', 'write', 'crash', 'undo', 'seek', 'play', 'outcome');

  async function make(name, testSession, draw) {
    const { session, second, comparison, pass } = testSession;
    if (name === 'next' || name === 'back') await session.stepToKeyEvent(name === 'next' ? 1 : -1);
    if (name === 'write') await session.act(WRITE);
    if (name === 'crash') await second.act({ type: 'crash', node: 1 + (draw % 4) });
    if (name === 'undo' && session.scenario().acts.length > 3) await session.undo();
    if (name === 'seek') await comparison.seek(draw % 2, draw % 150);
    if (name === 'outcome') await comparison.showOutcome();
    if (name === 'play') {
      session.setPlay({ isAutoSpeed: draw % 2 === 0 });
      session.play();
      for (let picture = 0; picture < 20; picture += 1) await pass(50);
      session.pause();
    }
    await session.idle();
  }

  test('after any steps, commands and undos', async () => {
    const property = fc.property(
      fc.nat(),
      fc.constantFrom(...CHANGES),
      fc.array(move, { minLength: 6, maxLength: 12 }),
      async (seed, versus, moves) => {
        const testSession = await compare(randomRun(seed, {}, 8).scenario, versus);
        const { session, comparison } = testSession;
        for (const [position, name] of moves.entries()) {
          await make(name, testSession, seed + position);
          if (session.store.getState().versus === null) return;
          const shown = framesShown(comparison);
          const alone = comparison.sessions.map((each, side) => runScenario(each.scenario(), shown[side].number, WITH_PROGRAMS).last.hash);
          expect(shown.map(({ hash }) => hash)).toEqual(alone);
          expect(session.store.getState().status).toBe('ready');
        }
        const copy = await openCompared({ fragment: await session.share() });
        expect([numbers(copy.comparison), copy.session.store.getState().notice]).toEqual([numbers(comparison), null]);
      },
    );
    await fc.assert(property, { numRuns: sampleSize(25, 8) });
  });

  test('and stepping stops at every key event of both, forwards and backwards', async () => {
    const property = fc.property(fc.nat(), fc.constantFrom(...CHANGES), async (seed, versus) => {
      const { session, comparison } = await compare(randomRun(seed, {}, 6).scenario, versus);
      await comparison.showOutcome();
      const end = numbers(comparison);
      const stepThrough = async (direction, last) => {
        const visited = [numbers(comparison)];
        while (direction * (last[0] + last[1] - visited.at(-1)[0] - visited.at(-1)[1]) > 0 && visited.length < 400) {
          await session.stepToKeyEvent(direction);
          visited.push(numbers(comparison));
        }
        return visited;
      };
      fc.pre(end[0] + end[1] < 900);
      // Backwards, each run by itself skips the elections that keep failing.
      const stopsOf = (events, last, direction) => {
        if (direction === 1) return events.frames().filter((frame) => frame <= last);
        const stops = [last];
        while (stops.at(-1) > 0) stops.push(new Stops(events, []).before(stops.at(-1)));
        return stops.filter((frame) => events.frames().includes(frame));
      };
      for (const direction of [-1, 1]) {
        const visited = await stepThrough(direction, direction === 1 ? end : [0, 0]);
        const missed = comparison.sessions.map((each, side) =>
          stopsOf(each.keyEvents(), end[side], direction).filter((frame) => !visited.some((pair) => pair[side] === frame)),
        );
        expect(missed).toEqual([[], []]);
      }
    });
    await fc.assert(property, { numRuns: 20 });
  });
});

describe('going on', () => {
  test('a command goes to both runs, and Undo takes it from both', async () => {
    const testSession = await compare(scenarioOf(CRASH), 'preVote on');
    await outcomesOf(testSession);
    await testSession.session.act(WRITE);
    await testSession.session.idle();
    expect(framesShown(testSession.comparison).map(({ event }) => event.command)).toEqual([WRITE, WRITE]);
    await testSession.session.undo();
    await testSession.session.idle();
    expect(testSession.comparison.sessions.map(commands)).toEqual([
      ['request', 'crash'],
      ['request', 'crash'],
    ]);
  });

  test('a command follows the event that only the second run has just shown', async () => {
    const { session, second, comparison } = await compare(scenarioOf(CRASH), 'preVote on');
    while (leaderOf(framesShown(comparison)[1])?.term !== 2) await session.stepToKeyEvent(1);
    const { id } = leaderOf(framesShown(comparison)[1]);
    await second.act({ type: 'crash', node: id });
    await session.idle();
    expect(second.frame(numbers(comparison)[1] - 1).nodes[id - 1]).toMatchObject({ state: 'StateLeader', term: 2 });
  });

  test('a message that only the second run has cannot be delivered alone, and a notice says so', async () => {
    const { session, second, comparison } = await compare(scenarioOf(['manual on', 'timeout 1']), 'preVote on');
    await comparison.showOutcome();
    expect(await second.tryAct({ type: 'deliver', message: framesShown(comparison)[1].flights[0].id })).toBe(false);
    expect(session.store.getState().notice.code).toBe('message-in-second-only');
    await session.setVersus(null);
    expect(session.store.getState().notice).toBeNull();
  });

  test('the notice that a view shows only one run stays after a step, and leaves with the comparison', async () => {
    const { session } = await compare(scenarioOf(CRASH), 'preVote on');
    session.store.setState({ notice: { code: 'view-of-one-run', detail: '' } });
    await session.next();
    expect(session.store.getState().notice?.code).toBe('view-of-one-run');
    await session.setVersus(null);
    expect(session.store.getState().notice).toBeNull();
  });

  test('a command goes to a branch too, and Undo takes it back', async () => {
    const branch = scenarioOf([CRASH[0], 'after 100ms: crash follower']);
    const testSession = await compare(scenarioOf(CRASH), await branchVersus(branch));
    await outcomesOf(testSession);
    await testSession.session.act(WRITE);
    await testSession.session.idle();
    const copy = await openCompared({ fragment: await testSession.session.share() });
    expect(framesShown(copy.comparison).map(({ event }) => event.command)).toEqual([WRITE, WRITE]);
    await testSession.session.undo();
    await testSession.session.idle();
    expect(testSession.second.scenario().acts).toEqual(branch.acts);
  });

  test('the comparison ends with a notice when the omitted command is gone', async () => {
    const { session } = await compare(scenarioOf(CRASH), 'without 2');
    session.seek(10);
    await session.fork();
    await session.idle();
    expect(session.store.getState()).toMatchObject({ versus: null, notice: { code: 'no-comparison' } });
  });

  test('the comparison ends when a new command takes the place of the omitted one', async () => {
    const { session } = await compare(scenarioOf(CRASH), 'without 2');
    session.seek(session.scenario().acts[1].after - 3);
    await session.act(WRITE);
    await session.idle();
    expect(session.store.getState()).toMatchObject({ versus: null, notice: { code: 'no-comparison' } });
  });

  test('closing the first side keeps the second as an ordinary run, and Undo reopens both', async () => {
    const { session, comparison } = await compare(scenarioOf(CRASH), 'preVote on');
    const [, { hash }] = framesShown(comparison);
    await comparison.close(0);
    expect([session.frame(session.store.getState().cursor).hash, comparisonState.get(session).open]).toEqual([hash, undefined]);
    await session.undo();
    await session.idle();
    expect(comparison.sessions.map((each) => each.setup().preVote)).toEqual([false, true]);
  });

  test('playback stops at a violation of the second run', async () => {
    const { session, comparison, pass } = await compare(scenarioOf(STALE_CANDIDATE, ['algorithm: paper']), 'change vote-for-any-log');
    session.play();
    for (let picture = 0; picture < 500 && session.store.getState().playing; picture += 1) await pass(50);
    const [, { number, violations }] = framesShown(comparison);
    expect(violations[0].frame).toBe(number);
  });

  test('a live run reaches a distant outcome in the page, and then has its workers again', async () => {
    const { session, comparison } = await openCompared({ pool: testPool() });
    await session.openScenario(scenarioOf(['when agreed: put x = 1 at leader'], ['voters: 9']), undefined);
    await session.runTo(600);
    await session.act({ type: 'crash', node: leaderOf(session.frame(600)).id });
    await session.settled();
    const storages = new Set([session.store.getState().storage]);
    session.store.subscribe(({ storage }) => storages.add(storage));
    await comparison.open('preVote on');
    await comparison.showOutcome();
    await session.settled();
    const [{ number, hash }] = framesShown(comparison);
    expect([[...storages], session.store.getState().storage]).toEqual([['indexeddb', 'memory'], 'indexeddb']);
    expect(hash).toBe(runScenario(session.scenario(), number).frames[number].hash);
  });

  test('a link that is only viewed starts no worker', async () => {
    const pool = testPool();
    const testSession = await openCompared({ fragment: '#leader-crash?versus=preVote+on', pool });
    await testSession.comparison.showOutcome();
    await testSession.session.settled();
    expect(testSession.session.store.getState().storage).toBe('memory');
  });
});

describe('on a slide', () => {
  async function onSlide() {
    const testSession = await openCompared({ fragment: '#paper-figure-8?step=40' });
    testSession.session.setSlidePlace(40);
    return testSession;
  }

  test.each([
    ['a comparison', ({ comparison }) => comparison.open('change commit-any-term')],
    ['a built-in comparison', ({ session }) => session.openAsChange('disruptive-returner', undefined, 'preVote on')],
  ])('Back to the slide ends %s', async (_, open) => {
    const testSession = await onSlide();
    await open(testSession);
    await testSession.session.idle();
    await testSession.session.backToSlide();
    expect(testSession.session.store.getState()).toMatchObject({ name: 'paper-figure-8', cursor: 40, versus: null, original: null });
  });
});

describe('links', () => {
  test('a reload keeps both steps', async () => {
    const storage = memoryStorage();
    const { session, comparison, address } = await openCompared({ fragment: '#leader-crash?versus=preVote+on', storage });
    while (session.store.getState().versusStep === null) await session.stepToKeyEvent(1);
    await session.settled();
    const shown = numbers(comparison);
    session.dispose();
    expect(numbers((await openCompared({ fragment: address.read(), storage })).comparison)).toEqual(shown);
  });

  test.each([true, false])('the link of any paused picture opens both of its steps (Auto speed: %s)', async (isAutoSpeed) => {
    // The events of both runs happen at the same times. After a command, playback has to wait until they are computed.
    const { session, comparison, address, pass, draw } = await openCompared({ fragment: '#leader-crash?step=60&versus=checkQuorum+on' });
    session.setPlay({ isAutoSpeed });
    await session.act(WRITE);
    const checked = new Set();
    while (numbers(comparison)[0] < 130) {
      session.play();
      await pass(100);
      // In this animation frame, the playhead can reach an event that the first run has not computed yet.
      draw();
      session.freeze();
      await session.settled();
      const shown = numbers(comparison);
      if (checked.has(`${shown}`)) continue;
      checked.add(`${shown}`);
      const reopened = await openCompared({ fragment: address.read() });
      expect(numbers(reopened.comparison)).toEqual(shown);
      reopened.session.dispose();
    }
    expect(checked.size).toBeGreaterThan(10);
  });

  test.each(['preVote+on.', 'preVote%20on)', 'preVote%2Bon', 'preVote:on'])('read versus=%s', async (value) => {
    expect((await openCompared({ fragment: `#leader-crash?versus=${value}` })).second.setup().preVote).toBe(true);
  });

  test.each([
    ['#leader-crash?versus=prevot+on', 'preVote'],
    ['#leader-crash?versus=', 'preVote on'],
    ['#leader-crash?versus=preVote+off', 'changes nothing'],
    ['#leader-crash?versus=without+99', 'does not exist'],
    ['#leader-crash?versus=run+%22v1/abc%22', 'not a branch'],
    ['#leader-crash?versus=leaseReads+on', 'checkQuorum'],
    ['#leader-crash?versus=voters+10', 'nine nodes'],
    ['#leader-crash?versus=etcd+on', 'etcd servers'],
    ['#twenty-five?versus=preVote+on', 'nine nodes'],
    ['#etcd-put?versus=preVote+off', 'etcd servers'],
    ['#two-regions?versus=preVote+on', 'regions'],
  ])('%s opens the first run, with a notice that mentions “%s”', async (fragment, words) => {
    const { name, versus, notice } = (await openCompared({ fragment })).session.store.getState();
    expect([`#${name}`, versus, notice.code]).toEqual([fragment.split('?')[0], null, 'no-comparison']);
    expect(notice.detail).toContain(words);
  });
});

test('equal outcomes have no line on one side only', async () => {
  const { lines, differs } = await outcomesOf(await compare(scenarioOf([]), 'brokenRules M04'));
  expect(differs).toBe(false);
  expect(lines.map(({ key }) => key)).toEqual(['leaders', 'elections', 'safety']);
});
