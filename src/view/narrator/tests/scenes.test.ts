import { expect, test } from 'vitest';
import { hubCommand, topologyCommand } from '../../network/topology.ts';
import { marksOf } from '../../step/mark.ts';
import { particularReason } from '../../step/particular-reason.ts';
import { stepAt } from '../../step/step.ts';
import { EN } from '../../text/en.ts';
import { commandScenesOf } from '../range/command-scenes.ts';
import { SettlingRun } from '../range/outcome.testkit.ts';
import { sceneRows } from '../scene-rows.ts';
import { campaign, crash, DEMONSTRATIONS, demonstrate, drop, partition, restart, withScenes, write } from './demonstrations.testkit.ts';

const rowsOf = (run) => sceneRows(run, commandScenesOf(run).all(), run.ownCommands.head(), EN);
const resultsOf = (run) => rowsOf(run).map(({ result }) => result);

test.each([
  ['a dropped copy', () => demonstrate({}, [write(7), drop('MsgApp', 1)]), 'The copy for node 1 was dropped and sent again.'],
  ['a dropped reply', () => demonstrate({}, [write(7), 15_000, drop('MsgAppResp', 3)]), /[Aa]cknowledgements? from nodes? .* dropped/],
  ['a dropped heartbeat', () => demonstrate({}, drop('MsgHeartbeat', 1)), 'only if it hears nothing from the leader'],
  ['a split vote', DEMONSTRATIONS['split-vote'], 'Nodes 2 and 5 split the vote in term 2'],
  ['a crashed follower', () => demonstrate({}, crash(1), write(7)), 'did not need node 1, which was down'],
  ['a second crashed follower', () => demonstrate({}, crash(1), write(7), crash(2)), 'from 3 of 5 voters'],
  ['a partition around followers', () => demonstrate({}, partition([1, 2, 3], [4, 5])), 'Nodes 4 and 5 are cut off from node 3.'],
  ['a partition around the leader', () => demonstrate({}, partition([3, 4], [1, 2, 5])), 'Behind the partition, node 3'],
  ['a power failure', DEMONSTRATIONS['power-failure'], 'Every node crashed, but a majority had x=7 on disk.'],
])('after %s, the reason names what the fault did', (_, makeRun, words) => {
  expect(resultsOf(makeRun()).at(-1).reason).toMatch(words);
});

test('after a power failure, the paper’s leader does not know that the surviving write is committed', () => {
  expect(resultsOf(DEMONSTRATIONS['power-failure-paper']())[2].reason).toContain('does not know yet that x=7 is committed');
});

test('an election that the user starts at a restarted node is told, and not only that the node has caught up', () => {
  const run = demonstrate({}, crash(1), write(7), crash(3), [restart(1), campaign(1)]);
  expect(resultsOf(run).at(-1)).toMatchObject({
    headline: expect.stringContaining('Node 1 started an election, but'),
    furtherNews: 'Node 1 has caught up from the log.',
  });
});

test('a write that is doomed when it is appended is told in its own scene, and in no later one', () => {
  const headlines = resultsOf(DEMONSTRATIONS['write-on-each-side']()).map(({ headline }) => headline);
  expect(headlines).toEqual(['Node 3 has taken over.', 'x=3 cannot be committed.', 'x=8 is committed.']);
});

test('an answered read closes its scene, although the run has not settled', () => {
  const settling = new SettlingRun({ firstTimeouts: [290, 280, 150, 270, 260] }, 11);
  settling.settle();
  settling.give({ type: 'request', node: 3, op: { type: 'get', key: 'x' } });
  while (settling.world.head.calls[0].status === 'pending') settling.world.step();
  settling.give({ type: 'crash', node: 3 }).settle();
  expect(rowsOf(withScenes(settling)).map(({ commands, result }) => [commands, result.headline])).toEqual([
    ['Read x at node 3', 'The read of x returned “not found”.'],
    ['Crash node 3', expect.stringMatching(/^Node \d has taken over\.$/)],
  ]);
});

test.each([
  ['an outdated candidate', DEMONSTRATIONS['outdated-candidate'], /^Node \d has a more up-to-date log than node 1/],
  [
    'two candidates',
    () =>
      withScenes(
        new SettlingRun({ voters: 3, firstTimeouts: [150, 150, 290] }, 1)
          .give(
            { type: 'link', from: 3, to: 1, both: true, latency: 60_000 },
            { type: 'link', from: 3, to: 2, both: true, latency: 70_000 },
          )
          .wait(300_000),
      ),
    /has already voted for .*a node votes only once per term/,
  ],
])('with %s, playback gives a denied vote its own reason', (_, makeRun, reason) => {
  const run = makeRun();
  const denial = run.moments().find(({ type }) => type === 'refusal');
  expect(particularReason(run, denial, EN)).toMatch(reason);
});

test('playback tells a split vote although a voter is away', () => {
  expect(
    DEMONSTRATIONS['split-vote']()
      .moments()
      .map(({ type }) => type),
  ).toContain('split-vote');
});

test('the routine step before the first command announces that command, and marks no message', () => {
  const step = stepAt(DEMONSTRATIONS['third-node-down'](), 58);
  const { headline, reason } = step.sentences(EN);
  expect([headline.text, reason.text]).toEqual(['Next: Nodes 1 and 2 crash. A client sends x=7 to node 3.', 'Node 3 is the leader.']);
  expect([...marksOf(step.marks, 'cause'), ...marksOf(step.marks, 'halo')]).toEqual([]);
});

test('a write and a membership change that are committed in one scene share their verb', () => {
  const changes = [{ type: 'ConfChangeRemoveNode', nodeId: 1 }];
  const removal = () => ({ type: 'conf-change', node: 3, changes, transition: 'ConfChangeTransitionAuto', v1: false });
  expect(resultsOf(demonstrate({}, [removal, write(7)]))[0].headline).toBe('x=7 and the removal of node 1 are committed.');
});

test('a scene does not name a shape of the network that its next command has replaced', () => {
  const run = demonstrate({}, [(head) => hubCommand(head, 4), (head) => topologyCommand('ring', head)]);
  expect(rowsOf(run).at(-1).commands).toMatch(/^The links form a ring/);
});

test('a link tells its scene while a node that is cut off keeps starting elections', () => {
  const settling = new SettlingRun({ voters: 3, firstTimeouts: [150, 290, 290] }, 1).wait(300_000);
  settling.give({ type: 'partition', groups: [[3], [1, 2]] }).settle();
  settling.write('8').settle();
  const start = settling.world.head.number;
  const run = withScenes(settling.wait(1_000_000));
  const steps = settling.world.frames.slice(start).map(({ number }) => number);
  const routine = steps.filter((step) => run.keyEvents().at(step) === undefined && run.frame(step).event.node !== 3);
  expect(steps.some((step) => run.keyEvents().at(step)?.kind === 'candidate')).toBe(true);
  expect([...new Set(routine.map((step) => stepAt(run, step).sentences(EN).headline.text))]).toEqual(['x=8 is committed.']);
});

test('playback names a removed node as soon as it campaigns', () => {
  const settling = new SettlingRun({ voters: 3, firstTimeouts: [150, 290, 290] }, 1).wait(300_000);
  const changes = [{ type: 'ConfChangeRemoveNode', nodeId: 3 }];
  settling.give(
    { type: 'partition', groups: [[3], [1, 2]] },
    { type: 'conf-change', node: 1, changes, transition: 'ConfChangeTransitionAuto', v1: false },
  );
  const troubleAfter = (micros) => settling.wait(micros).run.narrator.lastingTroubleAt(settling.run, settling.world.head.number, EN);
  expect([troubleAfter(50_000), troubleAfter(400_000)]).toEqual([undefined, 'Node 3 does not know that it was removed.']);
});
