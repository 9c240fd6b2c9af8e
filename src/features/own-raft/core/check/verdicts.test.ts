/** A verdict says only what a run has shown. */
import { expect, test } from 'vitest';
import { decodeLink, encodeLink } from '#scenario';
import { EN } from '#view/text';
import { BUGS } from '../../bugs.testkit.ts';
import { edited, native, REFERENCE } from '../../programs.testkit.ts';
import { OWN_EN } from '../../text/en.ts';
import { resultsText } from '../../view/results.ts';
import { verdictText } from '../../view/verdict-text.ts';
import { SNAPSHOT_SOURCE } from '../paper/source.ts';
import { recordedFrames } from '../recording.ts';
import { check, finish } from './check.ts';

const PROGRAMS = import.meta.glob('../../programs/verdicts/*.txt', { query: '?raw', import: 'default', eager: true });
const program = (name) => PROGRAMS[`../../programs/verdicts/${name}.txt`];
const withBug = (name) => edited(REFERENCE, ...BUGS.find(([each]) => each === name).slice(2));
const reportOf = (source, options) => finish(check(native(source), { shrinks: false, departures: 'warn', ...options }));
const rulesOf = (findings) => findings.map(({ verdict }) => verdict.rule);
const ON_TIMER = "if (name === 'election') this.startElection();";

// biome-ignore format: a table.
const SAFE = [
  ['campaigns on the next turn of its loop', 'start-election', program('role-loop')],
  ['commits by the term of its last entry', 'follower-commit', program('commit-by-term')],
  ['refuses commands until its no-op is committed', 'command', program('leader-not-ready')],
  ['skips terms', 'term-change', withBug('skips a term')],
  ['calls itself a candidate under a leader', 'accept-leader', withBug('stays a candidate under a leader')],
  ['polls its peers before an election', 'vote-args', edited(REFERENCE,
    [ON_TIMER, `if (name === 'election' && this.env.peers.length > 0) { this.polled = new Set(); this.resetElectionTimer();
      for (const peer of this.env.peers) this.env.requestVote(peer, { term: this.currentTerm + 1, candidateId: this.env.id, lastLogIndex: 0, lastLogTerm: 0, isPoll: true }); } else ${ON_TIMER}`],
    ['onRequestVote(args) {', 'onRequestVote(args) { if (args.isPoll) return { term: this.currentTerm, voteGranted: args.term > this.currentTerm };'],
    ["if (this.role !== 'candidate' ||", `if (args.isPoll) { if (reply.voteGranted && this.role !== 'leader' && args.term === this.currentTerm + 1 && this.polled && this.isMajority(this.polled.add(from).size + 1)) this.startElection(); return; }
      if (this.role !== 'candidate' ||`])],
  ['commits on a follower that forms a majority with the leader', 'follower-commit', edited(REFERENCE,
    ['this.commit(Math.min', 'if (this.isMajority(2) && this.log[index].term === args.term) this.commit(index); this.commit(Math.min'])],
  ['saves its candidacy only when it wins', 'persist-vote', edited(withBug('does not save its own candidacy'), ["this.role = 'leader';", "this.role = 'leader'; this.env.persist();"])],
];

test.each(SAFE)(
  'a program that %s is safe and live, and departs from %s',
  (_name, rule, source) => {
    const { failure, departures } = reportOf(source, { stages: [2, 5], runs: Number(process.env.FLOTILLA_OWN_RUNS ?? 9) });
    expect([failure?.verdict, rulesOf(departures)]).toEqual([undefined, expect.arrayContaining([rule])]);
  },
  600_000,
);

test.each([
  ['does not record a vote', 'one-vote', 'record-vote'],
  ['sends its term as lastLogTerm', 'up-to-date', 'vote-args'],
  ['skips the log check for heartbeats', 'match-index', 'log-check'],
  ['sends its last index as leaderCommit', 'follower-commit', 'append-args'],
  ['counts a duplicated vote twice', 'needs-majority', undefined],
  ['sends heartbeats after stepping down', 'leader-sends', undefined],
  ['does not save its own candidacy', 'persist-vote', undefined],
  ['does not save its own entries', 'persist-log', undefined],
  ['forgets its vote at a restart', 'restore', undefined],
  ['commits an entry of an earlier term', 'commit-term', undefined],
  ['commits without a majority', 'commit-majority', undefined],
])('a program that %s breaks %s, which protects safety', (name, rule, cause) => {
  const report = reportOf(withBug(name), { stages: cause === undefined ? [5] : [3] });
  const { verdict } = report.failure;
  expect([verdict.rule, verdict.isBreach, verdict.cause?.rule]).toEqual([rule, true, cause]);
  expect(resultsText(OWN_EN, report).slice(0, 2)).toEqual(['Safe and live: failed.', `A rule that protects safety was broken: ${rule}.`]);
});

test('a follower that commits up to its own last entry is unsafe once the leader backs up too far', () => {
  const source = edited(withBug('commits up to its own last entry'), ['this.nextIndex[from] -= 1;', 'this.nextIndex[from] = 1;']);
  expect(reportOf(source, { stages: [3] }).failure.verdict).toMatchObject({ rule: 'follower-commit', isBreach: true });
});

test('a livelock is described by its whole wait, also in its link', async () => {
  const { verdict, scenario } = reportOf(program('livelock'), { stages: [3], runs: 1 }).failure;
  const linked = decodeLink(await encodeLink({ scenario, step: 0 }, () => undefined), () => undefined).value.scenario.cluster.code.verdict;
  expect(linked).toEqual(verdict);
  expect(verdictText({ ...EN, own: OWN_EN }, linked, recordedFrames(scenario).at(-1)).rule).toMatch(
    /no leader kept its term.* \d\d leaders were elected\. \d\d terms were ended by an election that node 1 started\. .*appended the write\. Likely cause.*reset-timer\.$/,
  );
});

test.each([
  ['program-failed', 'this.advanceComitIndex();'],
  ['not-committed', ''],
])('%s is not blamed on a harmless departure in the same run', (rule, statement) => {
  const source = edited(
    REFERENCE,
    ['+ 1;\n      this.advanceCommitIndex();', `+ 1; ${statement}`],
    ['= saved.currentTerm', '= saved.currentTerm || 1'],
  );
  const { failure, departures } = reportOf(source, { stages: [2], runs: 1 });
  expect([failure.verdict.rule, failure.verdict.cause, rulesOf(departures)]).toEqual([rule, undefined, ['restore', 'term-change']]);
});

test.each([
  ['1 node', 'not-committed', ['    this.advanceCommitIndex();\n    return true;', 'return true;']],
  ['2 nodes', 'needs-majority', ['2 * count >', '2 * count >=']],
  ['4 nodes', 'needs-majority', ['return 2 * count >', 'return (count === 2 && this.env.peers.length === 3) || 2 * count >']],
])('a fault that needs a cluster of %s is reported with that size, in a few steps', (size, rule, edit) => {
  const { verdict, scenario, retry } = reportOf(edited(SNAPSHOT_SOURCE, edit), { stages: [5] }).failure;
  const text = verdictText({ ...EN, own: OWN_EN }, verdict, recordedFrames(scenario)[verdict.frame]);
  expect([verdict.rule, text.rule]).toEqual([rule, expect.stringContaining(`The cluster has ${size}.`)]);
  expect(retry.steps).toBeLessThanOrEqual(20);
});

test('the call at fault is announced before its run is shortened', () => {
  const checking = check(native(program('role-loop')));
  checking.next();
  expect(checking.next().value.found).toMatchObject({
    verdict: { rule: 'start-election' },
    call: { input: { type: 'timer' }, after: { role: 'candidate' } },
  });
});

test('a leader that steady writes silence loses its term, also in the recorded run', () => {
  const { verdict, scenario } = reportOf(program('starved-heartbeat'), { stages: [2], runs: 1 }).failure;
  expect([verdict.rule, recordedFrames(scenario).at(-1).nodes[verdict.node - 1].state]).toEqual(['unsteady-under-load', 'StateCandidate']);
});

test('the idle rate is reported, and one that keeps growing is a departure', () => {
  const [plain, flood] = [REFERENCE, program('flood')].map((source) => reportOf(source, { stages: [1], runs: 1 }));
  expect([plain.idleRate, plain.departures, rulesOf(flood.departures), flood.faults]).toEqual([40, [], ['request-rate'], []]);
  expect(flood.idleRate).toBeGreaterThan(1_000);
});
