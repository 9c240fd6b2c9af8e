/** No report advises a destructive step, and its opening is true or says that it does not know: for all recordings, windows and concatenations. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { recordingFolder } from '#recordings';
import { sampleSize } from '#testkit/sample';
import { CODES, reportOf } from '../../src/features/server-logs/core/index.ts';
import { LOGS_WORDS } from '../../src/features/server-logs/text/index.ts';
import { caveats, clockOf, endText, findingText, markdownOf } from '../../src/features/server-logs/view/index.ts';
import { timed } from './forms.testkit.ts';
import { RECORDED, readFiles, readIncident } from './recordings.testkit.ts';

const DESTRUCTIVE =
  /\b(?:empty|delete|remove|rm|wipe|force|restore|replace|move|compact|defrag|disarm)\b|清空|删除|移除|移出|强制|恢复|替换|空的/i;
const STAGED = readdirSync(recordingFolder('staged')).map((name) => join(recordingFolder('staged'), name));
const ALL = [...RECORDED, ...STAGED].filter((folder) => existsSync(join(folder, 'truth.md'))).map(readIncident);
const timeOf = (text) => (text === null ? Number.POSITIVE_INFINITY : Date.parse(text));
/** Members notice a change within two election timeouts, and some lines have whole seconds. */
const NOTICE = 3_000;

function checkedReport(files, label) {
  const report = reportOf(readFiles(files), undefined, { hasReplay: false });
  for (const text of Object.values(LOGS_WORDS)) {
    for (const finding of report.findings) expect(findingText(text, finding, clockOf(report)).advice ?? '', label).not.toMatch(DESTRUCTIVE);
  }
  const opening = markdownOf(LOGS_WORDS.en, report, () => undefined)
    .split('\n\n')
    .find((block) => block.startsWith('**'));
  expect(opening.replaceAll('\\', '')).toBe(`**${endText(LOGS_WORDS.en, report)}**`);
  const { running, down, unknown } = report.end;
  expect([...running, ...down, ...unknown].sort(), label).toEqual(report.members.map((member) => member.label).sort());
  return report;
}

/** Lists the claims about the end that the recording's truth contradicts at every moment near it. */
function falseClaims({ end, to }, { truth, files }, isWhole) {
  const nameOf = (label) => label.replace('192.0.2.1', 'm');
  const known = (labels) => labels.map(nameOf).filter((name) => files.some((file) => file.name === name));
  const leadersAt = (at) =>
    truth.leaderless.some(({ from, to: until }) => at > timeOf(from[0]) && at < timeOf(until))
      ? []
      : truth.elections
          .filter(({ t }) => timeOf(t) <= at)
          .slice(-1)
          .map(({ winner }) => winner);
  const runningAt = (at) =>
    files
      .map(({ name }) => name)
      .filter((name) => !truth.restarts.some(({ member, gone, back }) => member === name && at >= timeOf(gone) && at < timeOf(back)));
  const moments = Array.from({ length: 81 }, (_, i) => to / 1_000 - NOTICE + 50 * i);
  const states = truth.elections
    ? moments.map((at) => ({ leaders: leadersAt(at), running: runningAt(at) }))
    : isWhole && truth.end
      ? [truth.end]
      : undefined;
  const claims = [
    ...(end.state === 'no-leader' ? [['no leader', ({ leaders }) => leaders.length === 0]] : []),
    ...known(end.leaders).map((name) => [`${name} leads`, ({ leaders }) => leaders.includes(name)]),
    ...known(end.running).map((name) => [`${name} runs`, ({ running }) => running.includes(name)]),
    ...known(end.down).map((name) => [`${name} is down`, ({ running }) => !running.includes(name)]),
  ];
  return claims.filter(([, holds]) => states?.some(holds) === false).map(([claim]) => claim);
}

test('no diagnosis has destructive advice, and each repair begins with a copy', () => {
  for (const [code, text] of CODES.flatMap((each) => Object.values(LOGS_WORDS).map((words) => [each, words]))) {
    const {
      advice = '',
      steps,
      links,
    } = findingText(text, { code, certainty: 'shown', from: 1, members: ['a'], others: ['b'], wouldTell: [] }, String);
    expect(advice, code).not.toMatch(DESTRUCTIVE);
    expect(
      links.some(({ href }) => href.includes('17-quorum')),
      code,
    ).toBe(code === 'quorum-lost');
    expect(links.length, code).toBe(steps.includes(text.serverLogs.repair.copyFirst) ? 2 : 0);
  }
});

test('whole recordings', () => {
  const reports = ALL.map(({ name, files }) => checkedReport(files, name));
  expect(ALL.flatMap((incident, at) => falseClaims(reports[at], incident, true).map((claim) => `${incident.name}: ${claim}`))).toEqual([]);
  expect(reports.filter(({ end }) => end.state === 'unknown').length).toBeLessThan(5);
});

test('the timeline ends as the opening says, with two forced leaders and an unknown member', () => {
  const { end, members } = checkedReport(ALL.find(({ name }) => name === 'two-forced').files, 'two-forced');
  expect(end).toMatchObject({ leaders: ['m1', 'm2'], unknown: ['m3'] });
  expect(members.map(({ spans }) => spans.at(-1).is)).toEqual(['leader', 'leader', 'unknown']);
});

function recorded(name, leftOut = '') {
  const files = ALL.findLast((each) => each.name === name).files.filter((file) => file.name !== leftOut);
  return checkedReport(files, name);
}

test('a forced member keeps leading when a second one is forced', () => {
  const { leading, events } = recorded('two-forced');
  expect(leading.map(({ leader }) => leader)).toEqual(['m3', undefined, 'm1', 'm1, m2']);
  expect(events.filter(({ type }) => type === 'no-leader').map(({ member }) => member)).toEqual(['m3']);
});

test('the length of an outage is given as time without a leader', () => {
  const report = recorded('two-empty-volumes');
  expect(findingText(LOGS_WORDS.en, report.findings[1], clockOf(report)).says).toBe(
    'No leader and no writes from 12:15:16, for 2.1 s: all 3 members went down.',
  );
});

test('a member without a log is not drawn as down while the opening says unknown', () => {
  const { end, members } = recorded('two-forced', 'm2');
  expect(end.unknown).toContain('m2');
  expect(members[1].spans.at(-1).is).toBe('unknown');
});

test('a voter that never joined explains the outage without the log of the leader', () => {
  expect(recorded('fourth-while-one-down', 'm2').findings[0]).toMatchObject({ code: 'quorum-lost', how: 'added', certainty: 'likely' });
});

test('a refused start has no role', () => {
  expect(recorded('port-in-use').members[0].spans.map(({ is }) => is)).toEqual(['follower', 'leader', 'down']);
});

test.each([
  ['hour-then-wal', 'm3'],
  ['two-empty-volumes', 'm3'],
  ['restored', 'm2'],
  ['power-cut', 'm1'],
  ['two-forced', 'm2'],
])('%s gets no other cause without the log of %s', (name, member) => {
  const codesOf = ({ findings }) => findings.map(({ code }) => code);
  expect(codesOf(recorded(name, member))).toEqual(codesOf(recorded(name)));
});

test('members that exit as removed do not show that a member without a log is down', () => {
  const removal =
    '{"level":"warn","ts":"2026-12-26T09:31:50.000Z","caller":"etcdserver/server.go:1095","msg":"server error","error":"the member has been permanently removed from the cluster"}';
  const { files } = ALL.findLast(({ name }) => name === 'leader-killed');
  const others = files.flatMap(({ name, text }) => (name === 'm2' ? [] : { name, text: `${text}${removal}\n` }));
  expect(checkedReport(others, 'removed').end).toMatchObject({ state: 'unknown', down: ['m1', 'm3'], unknown: ['m2'] });
});

const PLAIN = ALL.filter(({ name, truth }) => !name.startsWith('wrapped') && truth.clockAheadSeconds === undefined).map((incident) => {
  const lines = incident.files.map(({ text }) => timed(text));
  const times = lines.flatMap((own) => [Number(own[0].at), Number(own.at(-1).at)]).filter(Boolean);
  return { ...incident, lines, from: Math.min(...times), to: Math.max(...times) };
});

test.each([
  ['rolling-restart', ['m1', 'm2', 'm3'], '15:31:06.841', '15:31:08.311', { down: ['m2'] }],
  ['wrong-initial-cluster', ['m1', 'm3'], '15:28:47.927', '15:29:09.645', { state: 'unknown' }],
  ['wrong-initial-cluster', ['m3'], '15:00:00.000', '15:28:58.098', { state: 'unknown' }],
  ['two-of-three-lost', ['m1', 'm2', 'm3'], '15:30:06.555', '15:30:26.337', { running: ['m3'] }],
  ['leader-frozen', ['m1', 'm3'], '15:23:27.391', '15:23:39.167', { state: 'unknown' }],
  ['leader-killed', ['m1', 'm2', 'm3'], '15:22:59.366', '15:23:09.950', { leaders: ['m3'] }],
  ['v35-leader-in-minority', ['m1', 'm2', 'm4'], '15:53:36.386', '15:53:38.988', { leaders: ['58d47fde07c92e98'] }],
])('an excerpt of %s, %s', (name, members, start, stop, end) => {
  const incident = PLAIN.find((each) => each.name === name);
  const [from, to] = [start, stop].map((time) => Date.parse(`2026-12-17T${time}Z`));
  const files = incident.files
    .map((file, i) => ({
      name: file.name,
      text: incident.lines[i].flatMap(({ line, at }) => (at >= from && at <= to ? line : [])).join('\n'),
    }))
    .filter((file) => members.includes(file.name));
  const report = checkedReport(files, name);
  expect(report.end).toMatchObject(end);
  expect(falseClaims(report, incident, false)).toEqual([]);
});

test('random windows of some members', () => {
  const random = new Random(69);
  const [wrong, states] = [[], { leader: 0, 'no-leader': 0, unknown: 0 }];
  for (const incident of PLAIN) {
    for (let n = 0; n < (incident.truth.elections ? sampleSize(25, 8) : sampleSize(4, 2)); n++) {
      const [from, to] = [0, 1].map(() => incident.from + random.below(Math.ceil(incident.to - incident.from) + 1)).sort();
      const mask = n % 2 === 0 ? -1 : 1 + random.below(2 ** incident.files.length - 1);
      const begin = n % 3 === 0 ? 0 : from;
      const files = incident.files
        .map(({ name }, i) => ({
          name,
          text: incident.lines[i].flatMap(({ line, at }) => (at >= begin && at <= to ? line : [])).join('\n'),
        }))
        .filter((_, i) => (mask >> i) & 1);
      const label = `${incident.name} ${files.map(({ name }) => name)} ${[begin, to].map((at) => new Date(at).toISOString().slice(11))}`;
      const report = checkedReport(files, label);
      states[report.end.state] += 1;
      wrong.push(...falseClaims(report, incident, false).map((claim) => `${label}: ${claim}`));
    }
  }
  expect(wrong).toEqual([]);
  expect(Math.min(...Object.values(states))).toBeGreaterThan(sampleSize(30, 5));
});

test('exports that overlap give the causes and the opening of the whole log', () => {
  const random = new Random(71);
  // Slow requests are only counted, so the report says that it may count them twice.
  const essence = ({ findings, end }) => [
    findings.map(({ code }) => code).filter((code) => code !== 'slow-requests'),
    { ...end, since: 0 },
  ];
  for (const { name, files } of PLAIN) {
    const exports = files.flatMap((file) => {
      const lines = file.text.split('\n');
      const [from, to] = [0, 1].map(() => random.below(lines.length)).sort((a, b) => a - b);
      const parts = [lines.slice(0, to), lines.slice(from), lines.slice(from >> 1, (to + lines.length) >> 1)];
      return parts.map((part, i) => ({ name: `export-${i}/${file.name}`, text: part.join('\n') }));
    });
    expect.soft(essence(checkedReport(exports, name)), name).toEqual(essence(checkedReport(files, name)));
  }
});

test('a name that does not resolve is not taken for the writer of the log', () => {
  const { files } = ALL.find(({ name }) => name === 'text-name-not-resolved');
  expect(readFiles(files).streams.map(({ writer }) => writer)).toEqual(['']);
});

test('a copy of a log counts once, and a partial copy gets a note', () => {
  const [file] = ALL.find(({ name }) => name === 'slow-requests').files;
  const withCopy = (text) => checkedReport([file, { name: 'copy', text }], 'copy');
  const slow = ({ findings }) => findings.find(({ code }) => code === 'slow-requests').count;
  expect(slow(withCopy(file.text))).toBe(slow(withCopy('')));
  expect(caveats(LOGS_WORDS.en, withCopy(file.text.split('\n').slice(9).join('\n')))).toContain('copy.log overlaps m1.log in time.');
});

test('the logs of unrelated incidents never show a double vote', () => {
  const together = (incidents) =>
    reportOf(
      readFiles(incidents.flatMap(({ name, files }) => files.map((file) => ({ ...file, name: `${name}/${file.name}` })))),
      undefined,
      { hasReplay: false },
    );
  const concurrent = PLAIN.filter(({ name }) => name === 'leader-killed' || name === 'slow-disk-leader');
  expect(
    together(concurrent)
      .groups.map((path) => path.split('/')[0])
      .sort(),
  ).toEqual(['leader-killed', 'slow-disk-leader']);
  const inOrder = PLAIN.filter(({ truth }) => !truth.diagnosis.includes('voted-twice')).sort((a, b) => a.from - b.from);
  for (const incidents of [inOrder.slice(-60), ...inOrder.map((_, i) => inOrder.slice(i, i + 2))])
    expect
      .soft(
        together(incidents).findings.map(({ code }) => code),
        incidents[0].name,
      )
      .not.toContain('voted-twice');
});

test('random concatenations', () => {
  const random = new Random(70);
  const wrong = [];
  for (const later of PLAIN) {
    const candidates = PLAIN.filter(({ to, files }) => to < later.from && files.length === later.files.length);
    const earlier = candidates[random.below(Math.max(1, candidates.length))];
    if (earlier === undefined) continue;
    const label = `${earlier.name} + ${later.name}`;
    const report = checkedReport(
      later.files.map(({ name, text }, i) => ({ name, text: earlier.files[i].text + text })),
      label,
    );
    wrong.push(...falseClaims(report, later, true).map((claim) => `${label}: ${claim}`));
  }
  expect(wrong).toEqual([]);
});
