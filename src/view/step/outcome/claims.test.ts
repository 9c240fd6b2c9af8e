/** Checks the claims of the outcomes of random runs, by continuing copies of them. */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { entryAt } from '#sim';
import { EN } from '../../text/en.ts';
import { SettlingRun } from './outcome.testkit.ts';
import { outcomeSentences } from './sentences.ts';

const RUNS = 120;
const OPTIONS = [{}, { algorithm: 'paper' }, { preVote: true, checkQuorum: true }, { voters: 3 }, { algorithm: 'paper', voters: 4 }];
const TIMED = { type: 'manual', on: false };
const leads = ({ state, health, paused }) => state === 'StateLeader' && health === 'up' && !paused;

function randomRun(seed) {
  const random = new Random(seed, 1);
  const run = new SettlingRun(OPTIONS[seed % OPTIONS.length], seed);
  run.settle();
  const ids = run.world.head.nodes.map(({ id }) => id);
  const pick = (items) => items[random.below(items.length)];
  const isManual = seed % 2 === 0;
  if (isManual) run.give({ type: 'manual', on: true });
  for (let round = 2 + random.below(6); round > 0; round -= 1) {
    const node = pick(ids);
    const side = ids.filter(() => random.below(2) === 0);
    if (random.below(2) === 0) run.write(`${round}`);
    const faults = [
      { type: 'crash', node },
      { type: pick(['crash', 'restart', 'pause']), node },
      { type: 'partition', groups: [side, ids.filter((id) => !side.includes(id))] },
      { type: 'cut', from: node, to: pick(ids), both: random.below(2) === 0 },
    ];
    run.give(pick(isManual ? [pick(faults), { type: 'timeout', node }, { type: 'timeout', node }, { type: 'drop-all' }] : faults));
    if (!isManual) run.wait(pick([0, 10_000, 300_000]));
    else if (random.below(2) === 0) run.give({ type: 'deliver-all' });
  }
  return run;
}

/** True while the state that the outcome describes lasts. */
function holds(outcome, { nodes }) {
  const leader = nodes[outcome.leader?.id - 1];
  const named = outcome.nodes.map((id) => nodes[id - 1]);
  switch (outcome.type) {
    case 'split-vote':
      return !nodes.some((node) => leads(node) && node.term === outcome.term);
    case 'log-cannot-win':
      return !leads(named[0]);
    case 'healthy':
    case 'stale-leader':
      return leads(leader) && leader.term === outcome.leader.term;
    case 'leader-alone':
      return leader.commit === outcome.leader.commit;
    case 'behind':
      return named.some(({ log, commit }) =>
        outcome.lacksEntries
          ? entryAt(log, outcome.leader.commit)?.term !== entryAt(outcome.leader.log, outcome.leader.commit).term
          : commit < outcome.leader.commit,
      );
    case 'extra-entry':
      return named.some(({ log }) => entryAt(log, outcome.index)?.term === entryAt(outcome.holder.log, outcome.index).term);
    default:
      return leader === undefined ? !nodes.some(leads) : leader.commit < outcome.index;
  }
}

/** Stopped clocks keep any state, so a manual run is tested by what its outcome calls impossible. */
function lasts(run, outcome) {
  const { number, manual } = run.world.head;
  if (outcome.type === 'leader-alone') run.write('new', outcome.leader.id);
  if (outcome.type === 'log-cannot-win') run.give({ type: 'timeout', node: outcome.candidate.id });
  if (manual !== undefined) run.give(/^majority|split/.test(outcome.type) ? TIMED : { type: 'deliver-all' });
  return run
    .wait(1_000_000)
    .world.frames.slice(number)
    .every((frame) => holds(outcome, frame));
}

function helps(run, outcome) {
  const { remedy, leader, type } = outcome;
  const isManual = run.world.head.manual !== undefined;
  if (typeof remedy === 'string') {
    if (remedy === 'write') run.write('new', leader.id);
    for (let round = 0; isManual && round < 3; round += 1) run.give({ type: 'timeout', node: leader.id }, { type: 'deliver-all' });
    return !holds(outcome, run.wait(300_000).world.head);
  }
  for (const command of ['restart', 'resume']) run.give(...remedy[command].map((node) => ({ type: command, node })));
  if (remedy.heals) run.give({ type: 'heal-all' });
  run.give(TIMED).settle();
  if (type === 'stale-leader' || type === 'behind') return !holds(outcome, run.world.head);
  return run.write('new', run.world.head.nodes.find(leads)?.id).wait(200_000).world.head.calls.at(-1).result?.ok === true;
}

test('an outcome lasts without a command, and its remedy helps', () => {
  const problems = [];
  const types = new Set();
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const run = randomRun(seed);
    const outcome = run.settle();
    if (outcome === undefined) continue;
    types.add(outcome.type);
    const { headline, reason } = outcomeSentences(outcome, run.world.head, run.world.setup, EN);
    const checks = { fits: reason.length <= 200, helps: !outcome.remedy || helps(run.copy(), outcome), lasts: lasts(run, outcome) };
    for (const [name, passes] of Object.entries(checks)) if (!passes) problems.push(`seed ${seed}, ${name}: ${headline} ${reason}`);
  }
  expect(problems).toEqual([]);
  expect(types.size).toBeGreaterThanOrEqual(10);
}, 120_000);
