import { expect, test } from 'vitest';
import { RULE_CHANGES } from '#scenario';
import { LocalRun } from '#sim';
import { parseLogs } from '#testkit/scenario/given/states';
import { EN } from '#view/text';
import { check, finish } from '../core/check/check.ts';
import { changeCheckOptions, changedSource, PAPER_CLUSTER } from '../core/paper/changes.ts';
import { diffOfChange, nameOfChange, withName, withoutName } from '../core/paper/diff.ts';
import { PAPER_PROGRAM } from '../core/paper/program.ts';
import { hasSnapshots, PAPER_SOURCE } from '../core/paper/source.ts';
import { recordedFrames } from '../core/recording.ts';
import { edited, native } from '../programs.testkit.ts';
import { OWN_EN } from '../text/en.ts';
import { differenceText, firstDifference, scenesOfChange } from './difference.ts';
import { changeResultsText } from './results.ts';

const TEXT = { ...EN, own: OWN_EN };
const MATCH = 'const match = Math.max(this.matchIndex[from] ?? 0, args.prevLogIndex + args.entries.length);';
const WRONG_MATCH = edited(PAPER_SOURCE, [MATCH, 'const match = this.lastIndex();']);

function ask(source: string, id = '', runs?: number) {
  const report = finish(check(native(source), { ...changeCheckOptions(id, undefined, hasSnapshots(source)), runs }));
  const { scenario, verdict } = report.failure ?? expect.unreachable();
  return { report, verdict, frames: recordedFrames(scenario) };
}

test('the step in which the change acts is marked, with both decisions, and the run has scenes', () => {
  const { frames, verdict, report } = ask(WRONG_MATCH);
  const difference = firstDifference(frames) ?? expect.unreachable();
  expect(difference.frame.number).toBeLessThan(verdict.frame);
  expect(differenceText(TEXT, difference).join(' ')).toMatch(
    /in onAppendEntriesReply on node \d\..*Figure 2 gives \w+ = .*; the change gives /,
  );
  const names = scenesOfChange(TEXT, frames, verdict).map(({ name }) => name);
  expect(names.join('\n')).toMatch(/^Node \d leads term \d\n[^$]*The change acts\n[^$]* is violated in step/);
  expect(changeResultsText(OWN_EN, report)[0]).toBe('Safety: violated.');
});

test.each(RULE_CHANGES.filter(({ outcome }) => outcome !== 'harmless'))('$id differs from Figure 2 no later than it fails', (change) => {
  const { frames, verdict } = ask(changedSource(change), change.id, 1);
  const difference = firstDifference(frames) ?? expect.unreachable();
  expect(difference.frame.number).toBeLessThanOrEqual(verdict.frame);
  expect(differenceText(TEXT, difference).length).toBeGreaterThan(1);
});

test('a stall is explained by the change, without the advice for students', () => {
  const { frames, verdict, report } = ask(
    edited(PAPER_SOURCE, ['args.lastLogIndex >= this.lastIndex()', 'args.lastLogIndex > this.lastIndex()']),
    '',
    2,
  );
  const notes = scenesOfChange(TEXT, frames, verdict)
    .map(({ note }) => note)
    .join(' ');
  expect(notes).toContain('Figure 2 gives reply = { term: 1, voteGranted: true }; the change gives { term: 1, voteGranted: false }.');
  expect(notes).not.toContain('Check that');
  expect(changeResultsText(OWN_EN, report).join(' ')).toMatch(/^Safety: no violation in 6 runs.* Progress: the cluster can stall\.$/);
});

test('the source starts from given logs as the built-in program does, and never differs from it', () => {
  const read = parseLogs('1: 1 3 3 5; commit 1; leader; nextIndex 3=4\n2: 1 2 2\n3: 1 3 3');
  const cluster = { ...PAPER_CLUSTER, given: read.ok ? read.logs : [] };
  const [source, builtIn] = [native(PAPER_SOURCE), PAPER_PROGRAM].map((program) => {
    const run = new LocalRun(cluster, 1, { program });
    run.runTo(60);
    return run;
  });
  expect([source?.head.hash, source?.head.nodes[0]?.state]).toEqual([builtIn?.head.hash, 'StateLeader']);
  expect(firstDifference(source?.frames ?? [])).toBeUndefined();
});

test('a change has a name and a diff, and the name is no part of the diff', () => {
  const named = withName(withName(WRONG_MATCH, 'First'), 'Trust my own log');
  expect([nameOfChange(named), withoutName(named), nameOfChange(WRONG_MATCH)]).toEqual(['Trust my own log', WRONG_MATCH, '']);
  expect(diffOfChange(named).map(({ sign, text }) => sign + text)).toEqual([`-${MATCH}`, '+const match = this.lastIndex();']);
  expect(diffOfChange(PAPER_SOURCE)).toEqual([]);
});
