/** Recorded incidents of real clusters: what the reader finds is what was done, whatever form the logs come in. */
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { EXTERNAL_VARIABLE, externalFolders } from '#recordings';
import { sampleOf } from '#testkit/sample';
import { compare, type Truth } from '../../src/cli/logs-truth.ts';
import {
  diagnose,
  logsFrom,
  observedRun,
  type ReadLogs,
  reducedText,
  reportOf,
  type Summary,
  summaryOf,
} from '../../src/features/server-logs/core/index.ts';
import { FORMS, type LogFile, TEXT_FORMS, ZAP_FORMS } from './forms.testkit.ts';
import { FOLDER, type Incident, logs, RECORDED, readFiles, readIncident } from './recordings.testkit.ts';

const EXTERNAL = externalFolders('incidents');

const INCIDENTS = [...RECORDED, ...EXTERNAL].map(readIncident);

const logsOf = (files: readonly LogFile[], truth: Truth): ReadLogs => readFiles(files, truth.pattern);

const runOf = (files: readonly LogFile[], truth: Truth) => observedRun(logsOf(files, truth));

function summaryOfLogs(logs: ReadLogs): Summary {
  const run = observedRun(logs);
  return summaryOf(run, diagnose(run));
}

const read = (files: readonly LogFile[], truth: Truth) => summaryOfLogs(logsOf(files, truth));

const wrong = (summary: Summary, truth: Truth) => compare(summary, truth).flatMap(({ ok, what }) => (ok ? [] : what));

describe('logs of real clusters', () => {
  const whole = INCIDENTS.filter(({ truth }) => truth.elections !== undefined && truth.elections[0]?.t !== undefined);
  const plain = whole.filter(({ name }) => !name.startsWith('wrapped'));

  test('all recorded incidents are there', () => {
    expect(RECORDED).toHaveLength(33);
  });

  test.skipIf(EXTERNAL.length === 0)(`the field and lab logs are among the incidents (${EXTERNAL_VARIABLE})`, () => {
    expect(INCIDENTS.length - RECORDED.length).toBeGreaterThanOrEqual(10);
  });

  test.each(INCIDENTS)('$name: elections, votes, restarts, times without a leader, and the cause', ({ files, truth }) => {
    expect(wrong(read(files, truth), truth)).toEqual([]);
  });

  const withSeveralLogs = whole.filter(({ files }) => files.length > 1);
  test.each(sampleOf(withSeveralLogs, 3))('$name: with one log left out it says which, and never that all is well', ({ files, truth }) => {
    for (const { name } of files) {
      const run = runOf(
        files.filter((file) => file.name !== name),
        truth,
      );
      const codes = diagnose(run).map(({ code }) => code);
      expect(codes).not.toContain('healthy-start');
      // A member that was removed long before the others' logs end may be gone from the last list, but not from the logs.
      expect(run.missing).toHaveLength(1);
    }
  });

  test.each(sampleOf(plain, 6))('$name: the same in every wrapper', ({ files, truth }) => {
    // Nobody can know which of several time zones is the right one.
    const known = { ...truth, clockAheadSeconds: truth.clockAheadSeconds ?? {} };
    const isZap = files[0]?.text.includes('"msg":"') === true;
    for (const [name, form] of Object.entries({ ...FORMS, ...(isZap ? ZAP_FORMS : TEXT_FORMS) })) {
      expect(wrong(read(form(files), truth), known), name).toEqual([]);
    }
  });
});

/** Each file from so many milliseconds before the first loss on, as an hour of a journal begins. */
function fromShortlyBefore({ files, truth }: Incident, before: number): readonly LogFile[] {
  const first = Math.min(...(truth.leaderless ?? []).map(({ from }) => Date.parse(from[0]))) - before;
  const isLater = (line: string) =>
    Date.parse(`${/\d{4}[-/]\d\d[-/]\d\d[T ][\d:.]+/.exec(line)?.[0].replaceAll('/', '-').replace(' ', 'T')}Z`) >= first;
  return files.map(({ name, text }) => {
    const lines = text.split('\n');
    return { name, text: lines.slice(Math.max(0, lines.findIndex(isLater))).join('\n') };
  });
}

test('logs that begin shortly before the leader is lost tell the same cause', () => {
  const lost = INCIDENTS.filter(({ truth }) => /^(?:leader-|quorum)/.test(truth.diagnosis[0] ?? '') && (truth.leaderless?.length ?? 0) > 0);
  expect(lost.length).toBeGreaterThan(8);
  for (const incident of lost) {
    expect(read(fromShortlyBefore(incident, 3_000), incident.truth).diagnosis[0], incident.name).toBe(incident.truth.diagnosis[0]);
  }
});

test('what a link holds tells the same run, in some kB', () => {
  for (const { name, files, truth } of INCIDENTS) {
    const text = reducedText(logsOf(files, truth)) ?? '';
    const again = logsFrom(text);
    expect(again && wrong(summaryOfLogs(again), truth), name).toEqual([]);
    expect(deflateRawSync(text).length, name).toBeLessThan(12_000);
  }
});

test('in the simulator the same faults elect the same leaders', () => {
  const replays = INCIDENTS.flatMap(({ name, files, truth }) => {
    const { replay } = reportOf(logsOf(files, truth));
    return replay === undefined ? [] : [{ name, isSame: replay.leaders.join() === replay.simulated.join() }];
  });
  expect(replays.length).toBeGreaterThanOrEqual(27);
  // Who wins an election is chance: of the seeds that are tried none gives both of this one.
  expect(replays.flatMap(({ name, isSame }) => (isSame ? [] : name))).toEqual(['one-link-cut']);
});

test('the command says the state and the cause first, with its lines, and whether all agrees', async () => {
  const { out, complaints, code } = await logs(join(FOLDER, 'leader-killed'), join(FOLDER, 'first-boot'));
  expect(out).toMatch(
    /leader-killed\n {2}When the logs end, m3 is the leader\. Running: m1, m2 and m3\.\n {2}The process of the leader m1 ended at 15:23:01\.52\d; m3 became leader after 0\.5–1\.5 s\.\n/,
  );
  expect(out).toContain(
    '      m2.log:74 2026-12-17 15:23:01.526190 E | rafthttp: failed to read 118dbe2082688029 on stream Message (unexpected EOF)',
  );
  expect(out).toMatch(/\n8 passed, 0 failed$/);
  expect([complaints, code]).toEqual(['', 0]);
});

test('one object for scripts, and nothing else', async () => {
  const { out } = await logs('--json', join(FOLDER, 'two-of-three-lost'));
  const summary = JSON.parse(out) as Summary;
  expect(Object.keys(summary)).toEqual([
    'end',
    'elections',
    'leaderless',
    'restarts',
    'diagnosis',
    'findings',
    'sawNoLeader',
    'missing',
    'files',
    'skipped',
    'unexplained',
  ]);
  expect(summary.restarts[0]).toEqual({
    member: 'm1',
    gone: expect.stringMatching(/^2026-12-17T15:30:14\.15\dZ$/),
    how: 'killed',
    back: null,
  });
  expect(summary.diagnosis).toEqual(['quorum-lost', 'leader-died']);
});

test('a question that is not understood gets a sentence and exit code 2', async () => {
  expect(await logs()).toMatchObject({ out: '', complaints: expect.stringContaining('There is no folder to read.'), code: 2 });
  expect(await logs('--pattern={time} {text}', '.')).toMatchObject({ complaints: expect.stringContaining('{member}'), code: 2 });
  expect(await logs('no/such/folder')).toMatchObject({ complaints: expect.stringContaining('no/such/folder does not exist.'), code: 2 });
});

test.each(['m1', 'm2', 'm3'])('the log of %s alone shows no outage while that member restarts', (member) => {
  const { files } = readIncident(join(FOLDER, 'rolling-restart'));
  const run = observedRun(readFiles(files.filter(({ name }) => name === member)));
  const { leaderless } = summaryOf(run, diagnose(run));
  // The only real gap is a leadership transfer, which takes a few milliseconds.
  expect(leaderless.filter(({ from, to }) => to === null || Date.parse(to) - Date.parse(from) > 10)).toEqual([]);
});

test('a member whose log is missing is printed as ended, and stays `killed` in JSON', async () => {
  const file = join(FOLDER, 'rolling-restart', 'm3.log');
  expect((await logs(file)).out).toContain('m2 ended, back at');
  expect((await logs('--json', file)).out).toMatch(/"how": ?"killed"/);
});

test('the log of a paused leader alone does not make the outage last until it wakes', () => {
  const { files } = readIncident(join(FOLDER, 'leader-frozen'));
  const run = observedRun(readFiles(files.filter(({ name }) => name === 'm1')));
  expect(summaryOf(run, diagnose(run)).leaderless).toEqual([]);
});
