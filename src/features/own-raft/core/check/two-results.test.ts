/** "Safe and live" and "follows Figure 2" are separate results, and neither depends on a program's style. */
import { describe, expect, test } from 'vitest';
import type { Program } from '#node';
import { LocalRun, type NodeView } from '#sim';
import { sampleOf, sampleSize } from '#testkit/sample';
import { BUGS } from '../../bugs.testkit.ts';
import { edited, native, REFERENCE, SAFE_PROGRAMS, withRenamedTimers } from '../../programs.testkit.ts';
import { type CheckOptions, type CheckReport, check, finish, OWN_CLUSTER } from './check.ts';
import { withElectionTimer } from './probe.ts';

const reportOf = (source: string, options: CheckOptions = {}): CheckReport => finish(check(native(source), { shrinks: false, ...options }));
const editsOf = (name: string) => BUGS.find(([each]) => each === name)?.slice(2) ?? expect.unreachable(name);
const withBugs = (...names: readonly string[]): string => edited(REFERENCE, ...names.flatMap(editsOf));
const rulesOf = (findings: CheckReport['faults']) => findings.map(({ verdict }) => verdict.rule);

test.each(SAFE_PROGRAMS)(
  '%s is safe and live',
  (name, source) => {
    // The slow loop needs thousands of steps for each timeout.
    const checks: readonly CheckOptions[] = name.includes('slow-loop')
      ? [{ runs: 1, stages: [1, 2, 4] }]
      : [
          { runs: sampleSize(8, 1), stages: [1, 2] },
          { runs: sampleSize(8, 6), stages: [5] },
        ];
    for (const options of checks) {
      expect(reportOf(source, { ...options, departures: 'warn' })).toMatchObject({ failure: undefined, faults: [] });
    }
  },
  120_000,
);

describe('timer names', () => {
  // The election timer loses its usual name, and another timer gets it.
  const rename = (name: string): string => (name === 'heartbeat' ? 'election' : `my ${name}`);
  const summaryOf = ({ stages, failure, unchecked }: CheckReport) => [stages, failure?.verdict.rule, failure?.verdict.frame, unchecked];

  test.each(BUGS.filter(([, rule]) => /timer|timeout|unsteady|commit-term|no-leader/.test(rule)))(
    'do not change the verdict on a program that %s',
    (_name, _rule, ...edits) => {
      const [source, options] = [edited(REFERENCE, ...edits), { shrinks: false, departures: 'stop' } as const];
      expect(summaryOf(finish(check(withRenamedTimers(source, rename), options)))).toEqual(summaryOf(reportOf(source, options)));
    },
  );

  test('do not change the timers that the stage draws, or that the narration mentions', () => {
    const shownOf = (program: Program) => {
      const run = new LocalRun(withElectionTimer(program, OWN_CLUSTER), 1, { program });
      run.runTo(60);
      const timersOf = (node: NodeView) => [node.electionElapsed, node.electionTimeout, node.heartbeatElapsed];
      return run.frames.map(({ nodes, handled = [] }) => ({
        timers: nodes.map(timersOf),
        isSet: handled.some((call) => call.problem === undefined && call.setsElectionTimer),
      }));
    };
    const usual = shownOf(native(REFERENCE));
    expect(shownOf(withRenamedTimers(REFERENCE, rename))).toEqual(usual);
    expect([1, 2].map((at) => usual.some(({ timers }) => timers.some((each) => (each[at] ?? 0) > 0)))).toEqual([true, true]);
    expect(usual.some(({ isSet }) => isSet)).toBe(true);
  });

  const fastPrograms = SAFE_PROGRAMS.filter(([name]) => !name.includes('slow-loop'));
  test.each(sampleOf(fastPrograms, 3))('do not change the runs of %s', (_name, source) => {
    const options = { shrinks: false, runs: 5, stages: [5] } as const;
    expect(summaryOf(finish(check(withRenamedTimers(source, rename), options)))).toEqual(summaryOf(reportOf(source, options)));
  });
});

test.each([
  [
    'parks its election timer',
    ["this.env.clearTimer('election');", "this.env.setTimer('election', 60000);"],
    ["if (name === 'election')", "if (name === 'election' && this.role !== 'leader')"],
  ],
  [
    'ignores RequestVote while it hears a leader',
    [
      'onRequestVote(args) {',
      "onRequestVote(args) { if (this.isSticky || this.role === 'leader') return { term: this.currentTerm, voteGranted: false };",
    ],
    [
      "this.role = 'follower';\n    this.resetElectionTimer();",
      "this.role = 'follower'; this.resetElectionTimer(); this.isSticky = true; this.env.setTimer('sticky', 150);",
    ],
    ["if (name === 'election')", "if (name === 'sticky') this.isSticky = false; else if (name === 'election')"],
  ],
  [
    'counts its votes on a later tick',
    [
      'this.votes.add(from);\n    if (this.isMajority(this.votes.size)) this.becomeLeader();',
      "this.votes.add(from); this.env.setTimer('count', 10);",
    ],
    [
      "if (name === 'election')",
      "if (name === 'count') { if (this.role === 'candidate' && this.isMajority(this.votes.size)) this.becomeLeader(); } else if (name === 'election')",
    ],
  ],
])('a program that %s follows Figure 2', (_name, ...edits) => {
  expect(reportOf(edited(REFERENCE, ...edits), { runs: 6 })).toMatchObject({ failure: undefined, departures: [], unchecked: [] });
});

test('the result names the rules that cannot be checked for a program that counts ticks', () => {
  expect(reportOf(SAFE_PROGRAMS[0]?.[1] ?? '', { runs: 1, stages: [1] }).unchecked).toEqual(['reset-timer', 'keep-timer']);
});

describe('a harmless departure', () => {
  const LATE = 'waits before its first heartbeat';

  test('fails its stage by default, and the check goes on', () => {
    const { stages, failure, faults } = reportOf(withBugs(LATE), { runs: 2 });
    expect([failure?.verdict.rule, faults]).toEqual(['first-heartbeat', []]);
    expect(stages.map(({ isSafeAndLive }) => isSafeAndLive)).toEqual(Array(5).fill(true));
    expect(stages[0]).toMatchObject({ passed: false, runs: 1, departures: ['first-heartbeat'] });
  });

  test('can be a warning', () => {
    const { stages, failure, departures } = reportOf(withBugs(LATE), { runs: 2, departures: 'warn' });
    expect([failure, rulesOf(departures), stages.every(({ passed }) => passed)]).toEqual([undefined, ['first-heartbeat'], true]);
  });

  // Each of these breaks, in a harmful way, a rule that also has a harmless one.
  test.each(['keeps matchIndex from its last term', 'applies only the last committed entry', 'always truncates'])(
    'does not hide that a program %s',
    (name) => {
      const { faults } = reportOf(withBugs(LATE, name), { departures: 'warn' });
      expect(rulesOf(faults)).toEqual([BUGS.find(([each]) => each === name)?.[1]]);
    },
  );

  test('does not hide the departure that leads to a breach', () => {
    const { failure } = reportOf(withBugs(LATE, 'never truncates'), { departures: 'warn', stages: [3] });
    expect(failure?.verdict).toMatchObject({ rule: 'match-index', cause: { rule: 'store-entries' } });
  });

  test('does not excuse a leader that takes an answer from commitIndex for its whole request', () => {
    const pipeline = SAFE_PROGRAMS.find(([name]) => name.includes('pipeline'))?.[1] ?? '';
    const source = edited(pipeline, [
      'if (r.index <= this.matchIndex[from]) return;',
      'r.index = m.prevLogIndex + m.entries.length; if (r.index <= this.matchIndex[from]) return;',
    ]);
    expect(rulesOf(reportOf(source, { departures: 'warn' }).faults)).toEqual(['match-index']);
  });
});

test('with allStages, the stages after a failed one run too', () => {
  const { stages, faults } = reportOf(withBugs('discards commands'), { runs: 1, allStages: true });
  expect([stages.map(({ passed }) => passed), faults.map(({ verdict }) => verdict.stage)]).toEqual([
    [true, false, false, false, false],
    [2, 3, 4, 5],
  ]);
});
