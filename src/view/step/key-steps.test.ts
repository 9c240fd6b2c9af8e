import { describe, expect, test } from 'vitest';
import { framesOfActs } from '#scenario';
import { lastIdOf, leaderOf, nodeIn } from '#sim';
import { sampleSize } from '#testkit/sample';
import { playedOnce } from '#testkit/scenario/played';
import { randomScenario } from '#testkit/scenario/sample/random';
import { EN } from '../text/en.ts';
import { linesOf, lostWriteHeadline, momentHeadline, stepAt } from './index.ts';
import { lostWriteIn } from './replication/lost-write.ts';
import { Demonstration, narratedRun, referencedNodes } from './stories.testkit.ts';

const PAPER = { algorithm: 'paper' };
const eventAt = (run, step) => stepAt({ ...run, hidesOutcomes: true }, step).sentences(EN);
const textAt = (run, step) => linesOf({ ...eventAt(run, step), skipped: undefined }).join(' ');
const textOf = (demo) => textAt(demo.run, demo.frame.number);
const isApplied = (value) => (frame) => frame.nodes.every(({ pairs }) => pairs.get('x') === value);

function settled(options, seed = 4) {
  const demo = new Demonstration(options, seed);
  demo.settle();
  return demo;
}

describe.each([{}, PAPER])('%o', (options) => {
  test('an election takes at most 8 presses, and a write at most 14', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const demo = new Demonstration({ ...options, firstTimeouts: [150, 220, 240, 260, 280] }, seed);
      expect(demo.pressUntil((frame) => leaderOf(frame) !== undefined)).toBeLessThanOrEqual(8);
      expect(textOf(demo)).toContain('A majority has voted for it');
      demo.settle();
      demo.write('7');
      expect(demo.pressUntil(isApplied('7'))).toBeLessThanOrEqual(14);
    }
  });

  test('a write has the same sentences on both algorithms', () => {
    const demo = settled(options);
    demo.write('6');
    demo.pressUntil(isApplied('6'));
    const first = demo.steps.length;
    demo.write('7');
    demo.pressUntil(isApplied('7'));
    const texts = demo.steps.slice(first).map((step) =>
      textAt(demo.run, step)
        .replace(/ Meanwhile.*/, '')
        .replace(/(?<!= ?)\d/g, 'N'),
    );
    expect([...new Set(texts)].filter((text) => !/persisted|heartbeats/.test(text))).toEqual([
      'The leader appends x=7 and sends it to all followers. The entry is a client’s request, put x = 7. An entry is not committed until a majority has it.',
      'Node N appends x=7. Its entry N has term N, like the leader’s, so the two logs match up to that entry.',
      'The leader learns that node N has x=7. It knows of N copies of entry N, on nodes N and N. A majority is N.',
      'x=7 is committed. A majority has entry N (nodes N, N and N), and the entry is from the leader’s own term N. The client receives the response to put x = 7: done, old value N.',
      'Node N learns that x=7 is committed, and applies it. The leader’s message carries commit index N.',
    ]);
  });

  test('a follower has stored and replied at its one stop, which marks its new cell', () => {
    const demo = settled(options);
    demo.write('7');
    demo.pressUntil((frame) => nodeIn(frame) !== demo.leader);
    const { number, flights, nodes } = demo.frame;
    const follower = nodes[nodeIn(demo.frame) - 1];
    expect(flights.filter(({ sentIn }) => sentIn === number).map(({ message }) => message.type)).toContain('MsgAppResp');
    expect(stepAt(demo.run, number).subject.entries).toEqual([{ node: follower.id, index: follower.durable.last.index }]);
  });

  test('in an idle cluster a press is one round of heartbeats, which Events does not list', () => {
    const demo = settled(options);
    const { time } = demo.frame;
    expect(demo.press().time - time).toBe(50_000);
    expect(textOf(demo)).toMatch(/^The leader, node \d, sends 4 heartbeats\./);
    expect(demo.run.keyEvents().frames()).not.toContain(demo.frame.number);
  });

  test('going back visits the same steps', () => {
    const demo = settled(options);
    demo.loseWrite();
    expect(demo.steps.slice(1).map((step) => demo.run.keyEvents().stopBefore(step))).toEqual(demo.steps.slice(0, -1));
  });

  test('a heartbeat that the user delayed has a stop when it arrives', () => {
    const demo = settled(options);
    const { id } = demo.frame.flights.at(-1);
    demo.act({ type: 'delay', message: id, micros: 10_000 });
    expect(demo.press().event.flight.id).toBe(id);
  });

  test('the crash of an idle leader loses only its commit index, and its last heartbeats are explained', () => {
    const demo = settled(options);
    demo.write('7');
    demo.pressUntil(isApplied('7'));
    demo.settle();
    const { leader } = demo;
    demo.act({ type: 'crash', node: leader });
    expect(textOf(demo)).toMatch(/Its term, vote and log are safe on disk\. It forgets its latest commit index/);
    expect(textAt(demo.run, demo.world.step().number)).toContain(`Node ${leader} sent the message before it went down.`);
  });

  const lossIn = ({ run, frame }) => run.moments().flatMap((moment) => lostWriteIn(run, moment, frame.number) ?? [])[0];

  test('the entries that overwrite a lost write are seen in flight at the stop before', () => {
    const demo = settled(options);
    demo.loseWrite();
    const loss = demo.run.frame(lossIn(demo));
    const before = demo.run.frame(demo.run.keyEvents().stopBefore(loss.number));
    expect(before.flights.map(({ id }) => id)).toContain(loss.event.flight.id);
  });

  test('playback holds at the step that discards a write', () => {
    const demo = settled(options);
    demo.loseWrite();
    expect(lostWriteHeadline(demo.run, lossIn(demo), EN)).toBe('x=8 is discarded');
    expect(demo.run.moments().map(({ frame }) => frame)).toContain(lossIn(demo));
  });

  test('later copies do not change the headline of the first', () => {
    const demo = settled({ ...options, voters: 9 });
    const others = demo.frame.nodes.map(({ id }) => id).filter((id) => id !== demo.leader);
    demo.act({ type: 'partition', groups: [[demo.leader, ...others.slice(0, 2)], others.slice(2, 5), others.slice(5)] });
    demo.write('7');
    demo.pressUntil(({ nodes }) => nodes.some(({ term }) => term > leaderOf({ nodes }).term));
    const moment = demo.run.moments().find(({ type }) => type === 'store');
    expect(moment.parts.length).toBeGreaterThan(1);
    expect(momentHeadline(demo.run, moment, EN)).toBe(`Node ${moment.parts[0].node} appends x=7`);
  });
});

test('a late, shorter request says why the later entry stays', () => {
  const demo = settled(PAPER);
  demo.write('7');
  const { id } = demo.frame.flights.at(-1);
  demo.act({ type: 'hold', message: id });
  demo.write('8');
  demo.pressUntil(isApplied('8'));
  demo.act({ type: 'deliver', message: id });
  demo.pressUntil(({ event }) => event.flight?.id === id);
  expect(textOf(demo)).toContain('its log does not change. It keeps entry 2, because a follower deletes entries only after a conflict');
});

test('a drawn partition names its groups', () => {
  const demo = settled({ voters: 3 });
  demo.act({
    type: 'topology',
    cut: [2, 3].flatMap((id) => [
      [1, id],
      [id, 1],
    ]),
  });
  expect(textOf(demo)).toContain('Network partition: {1} and {2, 3}.');
});

test('a leader that ignores a candidate does not claim to have heard from a leader', () => {
  const demo = settled({ checkQuorum: true });
  const { leader } = demo;
  demo.act({ type: 'manual', on: true });
  demo.act({ type: 'campaign', node: (leader % 5) + 1 });
  demo.world.runTo(Infinity);
  demo.act({ type: 'deliver', message: demo.world.head.flights.findLast(({ message }) => message.to === leader).id });
  demo.press();
  expect(textOf(demo)).toContain('It is the leader, and it disregards vote requests for as long as it leads');
});

test('a slow disk gives two stops', () => {
  const demo = settled({});
  const slow = (demo.leader % 5) + 1;
  demo.act({ type: 'flush-latency', node: slow, micros: 30_000 });
  demo.write('7');
  demo.pressUntil((frame) => nodeIn(frame) === slow);
  expect(textOf(demo)).toMatch(/^Node \d appends x=7\..* is still writing to its disk\./);
  demo.pressUntil((frame) => nodeIn(frame) === slow && frame.event.type === 'stored');
  expect(textOf(demo)).toMatch(/^Node \d has persisted x=7\./);
});

test('a crash during the wait makes the decision a stop, without changing its text', () => {
  const demo = settled({});
  demo.write('7');
  while (demo.world.head.event.flight?.message.type !== 'MsgApp') demo.world.step();
  const arrival = demo.world.head;
  const text = textAt(demo.run, arrival.number);
  expect(demo.run.keyEvents().frames()).not.toContain(arrival.number);
  demo.act({ type: 'crash', node: nodeIn(arrival) });
  expect(demo.run.keyEvents().stopBefore(demo.frame.number)).toBe(arrival.number);
  expect(textAt(demo.run, arrival.number)).toBe(text);
});

/** For each part of a node's state: its value, and the words that mention a change of it. */
const STATE = {
  role: [({ state }) => state, /candidate|follower|becomes leader|wins term|steps down|pre-vote/],
  term: [({ term }) => term, /[Tt]erm \d|(its|their) votes?/],
  vote: [({ vote }) => vote, /vote|[Tt]erm \d/],
  log: [({ log }) => JSON.stringify(lastIdOf(log)), /appends|overwrites|snapshot|writing (its copy|their copies)/],
  stored: [({ durable }) => JSON.stringify(durable.last), /appends|overwrites|persisted|snapshot/],
  commit: [({ commit }) => commit, /commit/],
};

/** A node that waits for its disk counts as unchanged, so its own stop has to mention the change. */
function describedNodes(run, step) {
  const { waiting = [] } = run.keyEvents().at(step) ?? {};
  const pending = waiting.filter((decision) => !run.keyEvents().frames().includes(decision));
  return run.frame(step).nodes.map((node) => {
    const decision = pending.find((each) => nodeIn(run.frame(each)) === node.id);
    return decision === undefined ? node : run.frame(decision - 1).nodes[node.id - 1];
  });
}

function unmentioned(run) {
  const found = [];
  for (let [from, to] = [0, run.keyEvents().stopAfter(0)]; to !== undefined; [from, to] = [to, run.keyEvents().stopAfter(to)]) {
    const text = textAt(run, to);
    const { headline, reason } = eventAt(run, to);
    const named = referencedNodes(headline, reason);
    const earlier = describedNodes(run, from);
    for (const after of describedNodes(run, to)) {
      const before = earlier[after.id - 1];
      if (!before?.incarnation) continue;
      const isNamed = named.includes(after.id) || (after.id === nodeIn(run.frame(to)) && /leader/.test(text));
      // A crash, a restart or a change to the disk of a node that is down accounts for the node's whole state.
      const isDown = before.health !== 'up' || after.health !== 'up';
      for (const [part, [value, words]] of Object.entries(STATE)) {
        const isMentioned = isNamed && (isDown ? /crash|start|stop|disk|power/ : words).test(text);
        if (value(before) !== value(after) && !isMentioned) found.push(`step ${to}, ${part} of node ${after.id}: ${text}`);
      }
    }
  }
  return found;
}

test('every change of a role, term, vote, entry or commit index is mentioned at its stop', () => {
  const found = [];
  for (let seed = 1; seed <= sampleSize(60, 15); seed++) {
    const scenario = randomScenario(seed);
    found.push(...unmentioned(narratedRun(scenario.cluster, playedOnce(scenario, framesOfActs(scenario) + 200).frames)));
  }
  for (let seed = 1; seed <= sampleSize(24, 6); seed++) {
    const { world, run } = new Demonstration({ ...(seed % 2 === 0 && PAPER), loss: 50, duplicate: 50, reorder: true }, seed);
    for (let round = 1; round <= 30; round++) {
      world.runTo(world.head.number + ((seed * round) % 37));
      const node = 1 + (((seed * 7 + round * round) % 11) % 5);
      const write = { type: 'request', node: leaderOf(world.head)?.id ?? node, op: { type: 'put', key: 'x', value: `${round}` } };
      const isolate = { type: 'partition', groups: [[node], [1, 2, 3, 4, 5].filter((id) => id !== node)] };
      const power = { type: world.head.nodes[node - 1].health === 'up' ? 'crash' : 'restart', node };
      world.act([write, isolate, write, power, { type: 'heal-all' }, { type: 'campaign', node }][round % 6]);
    }
    found.push(...unmentioned(run));
  }
  expect(found).toEqual([]);
});
