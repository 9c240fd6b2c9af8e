/** Checks the claims of the outcomes of random runs, by continuing copies of them. */
import { expect, test } from 'vitest';
import { decodeRequest } from '#node';
import { entriesOf, entryAt } from '#sim';
import { randomRun } from '../../summary/random-run.testkit.ts';
import { EN } from '../../text/en.ts';
import { describeOutcome } from '../index.ts';

const RUNS = 216;
/** From this seed on, messages outlast an election timeout, so most timed runs never settle. */
const FIRST_SLOW = 210;
const TIMED = { type: 'manual', on: false };
const leads = ({ state, health, paused }) => state === 'StateLeader' && health === 'up' && !paused;

const OUTCOMES = Array.from({ length: RUNS }, (_, seed) => {
  const run = randomRun(seed, seed < FIRST_SLOW ? {} : { latency: 400_000 });
  const outcome = run.settle();
  return { seed, run, outcome, frame: run.world.head, text: outcome && describeOutcome(run.run, outcome, EN) };
});
const SETTLED = OUTCOMES.filter(({ outcome }) => outcome?.state !== undefined);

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
    case 'leader-removed':
      return leader.commit === outcome.leader.commit;
    case 'behind':
      return outcome.all
        .map((id) => nodes[id - 1])
        .some(({ log, commit }) =>
          outcome.lacksEntries
            ? log.snapshot.index < outcome.leader.commit &&
              entryAt(log, outcome.leader.commit)?.term !==
                (entryAt(outcome.leader.log, outcome.leader.commit) ?? outcome.leader.log.snapshot).term
            : commit < outcome.leader.commit,
        );
    case 'extra-entry':
      return named.some(({ log }) => entryAt(log, outcome.index)?.term === entryAt(outcome.holder.log, outcome.index).term);
    default:
      return leader === undefined ? !nodes.some(leads) : leader.commit < outcome.index;
  }
}

/** Stopped clocks keep any state, so a manual run is tested by what its outcome calls impossible. */
function lasts(run, state, text) {
  const { number, manual } = run.world.head;
  const isClaimed = state.type !== 'healthy' || text.now?.text.includes('It stays leader unless you intervene.');
  if (state.type === 'leader-alone' || state.type === 'leader-removed') run.write('new', state.leader.id);
  if (state.type === 'log-cannot-win') run.give({ type: 'timeout', node: state.candidate.id });
  if (manual !== undefined) run.give(/^majority|split/.test(state.type) ? TIMED : { type: 'deliver-all' });
  const frames = run.wait(1_000_000).world.frames.slice(number);
  return !isClaimed || frames.every((frame) => holds(state, frame));
}

/** Gives the commands of the remedy's button. */
function helps(run, state, { remedy: button }) {
  const { remedy, leader, type } = state;
  const isManual = run.world.head.manual !== undefined;
  if (button.commands === 'write') run.write('new', leader.id);
  else run.give(...button.commands);
  if (typeof remedy === 'string') {
    for (let round = 0; isManual && round < 3; round += 1)
      run.give({ type: 'deliver-all' }, { type: 'timeout', node: leader.id }, { type: 'deliver-all' });
    return !holds(state, run.wait(300_000).world.head);
  }
  const { number } = run.give(TIMED).world.head;
  if (type === 'stale-leader' || type === 'behind')
    return run
      .wait(3_000_000)
      .world.frames.slice(number)
      .some((frame) => !holds(state, frame));
  for (let attempt = 0; attempt < 10; attempt += 1) {
    run.wait(400_000);
    const { calls } = run.write('new').wait(300_000).world.head;
    if (calls.some(({ op, result }) => op.value === 'new' && result?.ok)) return true;
  }
  return false;
}

const problemsOf = (cases, passes) =>
  cases.filter((each) => !passes(each)).map(({ seed, text }) => `seed ${seed}: ${text?.headline.text} ${text?.now?.text}`);

test('every timed run has an outcome by its deadline', () => {
  expect(problemsOf(OUTCOMES, ({ outcome, frame }) => outcome !== undefined || frame.manual !== undefined)).toEqual([]);
  expect(OUTCOMES.filter(({ outcome }) => outcome && !outcome.state).length).toBeGreaterThan(5);
});

test('a settled state lasts without a command', () => {
  expect(problemsOf(SETTLED, ({ run, outcome, text }) => lasts(run.copy(), outcome.state, text))).toEqual([]);
  expect(new Set(SETTLED.map(({ outcome }) => outcome.state.type)).size).toBeGreaterThanOrEqual(11);
}, 120_000);

test('the button of a remedy helps every node that the outcome names', () => {
  const withRemedy = SETTLED.filter(({ text }) => text.remedy);
  expect(problemsOf(withRemedy, ({ run, outcome, text }) => helps(run.copy(), outcome.state, text))).toEqual([]);
  expect(withRemedy.length).toBeGreaterThan(40);
}, 120_000);

test('the copies of an entry are the voters that have its index and its term', () => {
  const withCopies = SETTLED.filter(({ outcome }) => outcome.state.copies);
  for (const { frame, outcome } of withCopies) {
    const { leader, index, copies } = outcome.state;
    const has = (id) => entryAt(frame.nodes[id - 1].log, index)?.term === entryAt(leader.log, index).term;
    expect(copies[0].have).toEqual(leader.conf.voters.filter(has));
  }
  expect(withCopies.length).toBeGreaterThan(10);
});

test('the line of a write says "acknowledged" exactly if its client has that response', () => {
  const lines = OUTCOMES.flatMap(({ frame, text }) =>
    (text?.lines ?? []).filter(({ label }) => label.startsWith('put ')).map((line) => ({ frame, line })),
  );
  for (const { frame, line } of lines) {
    const call = frame.calls.find(({ askedIn }) => line.key === `request ${askedIn}`);
    if (call !== undefined) expect(line.text.text.includes('and acknowledged'), line.text.text).toBe(call.result?.ok === true);
  }
  expect(lines.filter(({ line }) => line.text.text.startsWith('Refused')).length).toBeGreaterThan(5);
});

test('a write that "can never commit" is not committed after every fault is repaired', () => {
  const doomed = OUTCOMES.flatMap((each) =>
    (each.text?.lines ?? []).filter(({ text }) => text.text.includes('can never')).map((line) => ({ ...each, line })),
  );
  for (const { run, frame, line } of doomed.filter((each) => each.line.label.startsWith('put '))) {
    const { call } = frame.calls.find(({ askedIn }) => line.key === `request ${askedIn}`) ?? {};
    const repairs = frame.nodes.flatMap(({ id: node }) => [
      { type: 'restart', node },
      { type: 'resume', node },
    ]);
    const { nodes } = run
      .copy()
      .give(...repairs, { type: 'heal-all' }, TIMED)
      .wait(1_500_000).world.head;
    const committed = nodes.flatMap(({ log, commit }) =>
      entriesOf(log).filter(({ index, type, data }) => index <= commit && type === 'EntryNormal' && data),
    );
    expect(committed.map(({ data }) => decodeRequest(data)?.call)).not.toContain(call ?? -1);
  }
  expect(doomed.length).toBeGreaterThan(2);
});
