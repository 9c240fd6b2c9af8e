/** Incidents that `npm run incidents` staged and repaired on a real etcd: the report names the cause, and sees when it was repaired. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Random } from '#raft';
import { KINDS } from '../../scripts/incidents/kinds.ts';
import { logsFrom, neutral, type ReadLogs, type Report, reducedText, reportOf } from '../../src/features/server-logs/core/index.ts';
import { LOGS_WORDS } from '../../src/features/server-logs/text/index.ts';
import { clockOf, findingText, markdownOf } from '../../src/features/server-logs/view/index.ts';
import { FORMS, type LogFile } from './forms.testkit.ts';
import { FOLDER, type Incident, logs, RECORDED, readFiles, readIncident, repaired, STAGED_FOLDER } from './recordings.testkit.ts';

const NAMES = readdirSync(STAGED_FOLDER).filter((name) => !name.endsWith('.repair'));
const STAGED = NAMES.map((name) => readIncident(join(STAGED_FOLDER, name))) as (Incident & {
  truth: { about: string[] };
})[];
const ALL = [...STAGED, ...RECORDED.map(readIncident)];

const staged = (name: string) => readIncident(join(STAGED_FOLDER, name));
const report = (files: readonly LogFile[]) => reportOf(readFiles(files), undefined, { hasReplay: false });
const texts = (made: Report, language: 'en' | 'zh' = 'en') =>
  made.findings.map((each) => findingText(LOGS_WORDS[language], each, clockOf(made)));
const markdown = (made: Report) => markdownOf(LOGS_WORDS.en, made, () => undefined);
const codes = ({ findings }: Report) => findings.map(({ code }) => code);
/** A member without a log is known by its address. */
const nameOf = (label: string) => label.replace('192.0.2.1', 'm');

test('every kind of the script is recorded', () => {
  expect(NAMES.filter((name) => !name.startsWith('text-')).sort()).toEqual(Object.keys(KINDS).sort());
});

describe.each(STAGED)('$name', (incident) => {
  const { files, truth } = incident;

  test('the main finding is the true cause', () => {
    const made = report(files);
    expect(made.findings[0]).toMatchObject({ code: truth.diagnosis[0], certainty: incident.name === 'power-cut' ? 'likely' : 'shown' });
    expect(made.findings[0]?.members.map(nameOf)).toEqual(expect.arrayContaining(truth.about));
    expect(JSON.stringify([texts(made), texts(made, 'zh')])).not.toMatch(/undefined|NaN/);
    expect(codes(made)).not.toContain('voted-twice');
  });

  test('an anonymous link gives the same findings, and counts the same unexplained lines', () => {
    const count = ({ unexplained }: Report) => unexplained.reduce((sum, row) => sum + row.count, 0);
    const link = reducedText(neutral(readFiles(files))) ?? '';
    const linked = reportOf(logsFrom(link) as ReadLogs, undefined, { hasReplay: false });
    expect([codes(linked), count(linked)]).toEqual([codes(report(files)), count(report(files))]);
    expect(link).not.toMatch(/var\/lib|invalid:|streaming/);
  });

  if (!existsSync(join(STAGED_FOLDER, `${incident.name}.repair`))) return;

  test('after the repair, the report has a leader, and no outage lasts', () => {
    const made = report(repaired(incident));
    expect(codes(made)).toContain(truth.diagnosis[0]);
    expect(codes(made)).not.toContain('voted-twice');
    expect([made.end.state, made.findings.filter(({ code, isOver }) => code === 'quorum-lost' && !isOver)]).toEqual(['leader', []]);
  });
});

test.each(['two-wiped', 'two-gone', 'two-killed', 'second-cannot-start', 'only-wal-damaged'])(
  '%s: the report says that there is no leader',
  (name) => {
    const made = report(staged(name).files);
    expect(made.end.state).toBe('no-leader');
  },
);

test.each(['forced', 'text-forced'])('%s: the outage ends with the forced cluster, whose old members may hold other writes', (name) => {
  const { files, truth } = STAGED.find((each) => each.name === name) ?? expect.unreachable();
  const made = report(files);
  const outage = made.findings.find(({ code }) => code === 'quorum-lost');
  expect(outage).toMatchObject({ isOver: true, members: files.map((file) => file.name).filter((member) => !truth.about.includes(member)) });
  expect(markdown(made)).toContain(`The data of ${outage.members.join(' and ')} may hold writes`);
});

test.each(['restored', 'text-restored'])('%s: the elections of both histories are listed, and nothing is compared across them', (name) => {
  const made = report(staged(name).files);
  const terms = made.events.flatMap((event) => (event.type === 'elected' ? [event.term] : []));
  expect(terms.at(-1)).toBeLessThanOrEqual(Math.max(...terms.slice(0, -1)));
  expect(codes(made).filter((code) => /voted|went-back|clock|membership/.test(code))).toEqual([]);
  expect(made.members.map(({ ahead }) => ahead)).toEqual([0, 0, 0]);
});

test.each(['removed', 'text-removed', 'removed-and-started'])(
  '%s: no part of one member’s log shows a cluster of one, or a lost quorum',
  (name) => {
    for (const file of staged(name).files) {
      const lines = file.text.split('\n');
      for (let first = 0; first < lines.length; first += 2) {
        const made = report([{ ...file, text: lines.slice(first).join('\n') }]);
        expect(
          made.findings.filter(({ code, certainty }) => code === 'quorum-lost' && certainty === 'shown'),
          `${file.name}:${first}`,
        ).toEqual([]);
      }
    }
  },
);

describe.each(['only-restarted-then-wiped', 'text-only-restarted-then-wiped'])('%s', (name) => {
  test.each([
    ['the whole log', (text) => text],
    ['whole seconds', (text) => text.replace(/(?<=:\d\d\.)\d+/g, (digits) => '0'.repeat(digits.length))],
    ['no line after the election', (text) => text.replace(/(elected leader \w+ at term 3.*\n)[\s\S]*?\n(?=.*ETCD_UNSUPPORTED_ARCH)/, '$1')],
    ['only Raft’s lines and the signal', (text) => text.match(/^(?:raft|.*"raft\/|.*signal).*\n/gm).join('')],
  ])('the election ends the first outage, and the second begins within a range: %s', (form, edit) => {
    const { events, findings } = report(staged(name).files.map((file) => ({ ...file, text: edit(file.text) })));
    const [first, second, ...others] = events.filter(({ type }) => type === 'no-leader');
    const election = events.find(({ type, term }) => type === 'elected' && term === 3);
    expect([first.range, others]).toEqual([undefined, []]);
    expect(Math.abs(first.at + first.lasted - election.at)).toBeLessThan(10_000);
    expect(second.range.from).toBeGreaterThanOrEqual(election.at);
    expect(second.range.to - second.range.from).toBeGreaterThan(40_000_000);
    // Raft's lines do not show that the new cluster ever served clients.
    const ranges = findings.filter(({ code }) => code === 'quorum-lost').map(({ range }) => range);
    expect(new Set(ranges)).toEqual(new Set(form.startsWith('only') ? [] : [undefined, second.range]));
  });
});

test('probes of a clock name both members, and claim no correction', () => {
  const probe = (second) =>
    `2026-03-02 09:00:${second}.120000 W | rafthttp: the clock difference against peer b2b2b2b2b2b2b2b2 is too high [7.2003s > 1s]\n`;
  const text = markdown(report([{ name: 'alpha', text: probe(10) + probe(40) }]));
  expect(text).toContain('The clocks of alpha and b2b2b2b2b2b2b2b2 differ by 7.2 s.');
  expect(text).not.toContain('corrected');
});

test('a member that was restored alone is told from a restored cluster, and its panic is explained', () => {
  const incident = staged('one-restored');
  const restore = ({ findings }: Report) => findings.find(({ code }) => code === 'cluster-restored');
  const made = report(incident.files);
  expect(restore(made)).toMatchObject({ isOver: false, others: [expect.any(String), expect.any(String)] });
  expect(made.unexplained.filter(({ level }) => level === 'fatal')).toEqual([]);
  expect(restore(report(repaired(incident)))?.isOver).toBe(true);
});

test('a line of an unknown error, added anywhere to any recording, appears in the report', () => {
  const random = new Random(57);
  for (const { name, files } of ALL.filter((each) => !each.name.startsWith('wrapped'))) {
    const target = files[random.below(files.length)] as LogFile;
    const lines = target.text.split('\n');
    const timed = lines.flatMap((line, i) => (/^(?:\{"level"|\d{4}-\d\d-\d\d )/.test(line) ? [i] : []));
    const at = timed[random.below(timed.length)] ?? 0;
    const pick = random.below(3);
    const [level, letter] = [['warn', 'error', 'fatal'][pick], 'WEC'[pick]];
    const message = `flux capacitor ${'overflows '.repeat(random.below(50))}at its end`;
    const time = /"ts":"[^"]+"/.exec(lines[at] ?? '')?.[0];
    const added = time
      ? `{"level":"${level}",${time},"caller":"etcdserver/flux.go:1","msg":"${message}"}`
      : `${lines[at]?.slice(0, 26)} ${letter} | etcdserver: ${message}`;
    const changed = files.map((file) => (file === target ? { ...file, text: lines.toSpliced(at + 1, 0, added).join('\n') } : file));
    const forms = Object.entries(FORMS);
    const [form, wrap] = forms[random.below(forms.length)] ?? expect.unreachable();
    for (const text of [markdown(report(changed)), markdown(report(wrap(changed)))]) {
      expect(text, `${name}, ${form}, ${level}`).toMatch(/flux capacitor .*at its end/);
      expect(text, name).not.toContain('no fault');
    }
  }
});

test('lines that a pager has cut are counted, and give no list of members', () => {
  const { files } = readIncident(join(FOLDER, 'v35-leader-killed'));
  const whole = report(files);
  for (let width = 150; width < 330; width += 6) {
    const cut = (line: string) => (line.length > width ? `${line.slice(0, width - 1)}>` : line);
    const made = report(files.map((file) => ({ ...file, text: file.text.split('\n').map(cut).join('\n') })));
    expect(markdown(made), `${width}`).toMatch(/\d+ lines are cut off/);
    const shown = made.findings.filter(({ certainty, code }) => certainty === 'shown' && code !== 'unstable-leadership');
    expect(
      shown.filter(({ code }) => ![...codes(whole), 'member-died'].includes(code)),
      `${width}`,
    ).toEqual([]);
  }
});

test('a leader is elected after the transfer that caused it, although Raft’s lines have whole seconds', () => {
  const { findings, events, members } = report(readIncident(join(FOLDER, 'leader-moved')).files);
  const transfer = findings.find(({ code }) => code === 'leadership-transferred')?.from ?? Number.NaN;
  expect(events.findLast(({ type }) => type === 'elected')?.at).toBeGreaterThan(transfer);
  const [old, next] = members.flatMap(({ spans }) => spans.filter(({ is }) => is === 'leader')).sort((a, b) => a.from - b.from);
  expect(next?.from).toBeGreaterThanOrEqual(old?.to ?? Number.NaN);
});

test('the command prints the unexplained lines as text and as JSON', async () => {
  const folder = join(STAGED_FOLDER, 'restored');
  expect((await logs(folder)).out).toMatch(/\d+ warnings? .*remains? unexplained\..*\n +\w+, m\d, \d+×, [\d:.– ]+: \w/);
  expect(JSON.parse((await logs('--json', folder)).out).unexplained[0]).toMatchObject({
    member: expect.stringMatching(/^m\d$/),
    evidence: {},
  });
});

test.each(['restored', 'forced', 'two-wiped'])('%s: warnings that follow from a listed stop or refusal count as explained', (name) => {
  const { unexplained } = report(staged(name).files);
  expect(unexplained.filter(({ message }) => /TCP streaming|failed to get version|already been bootstrapped/.test(message))).toEqual([]);
});
