import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { A, B, factsOf, logsOf, zap } from './lines.testkit.ts';
import { isoTime } from './time.ts';

const LEADER = `${A} became leader at term 7`;
const leads = { type: 'role', role: 'leader', term: 7, by: A };

test.each([
  ['zap', zap(0, LEADER), '2026-12-17T12:00:00.000Z'],
  ['text of 3.4', `raft2026/12/17 12:00:00 INFO: ${LEADER}`, '2026-12-17T12:00:00.000Z'],
  ['text of 3.3', `2026-12-17 12:00:00.555133 I | raft: ${LEADER}`, '2026-12-17T12:00:00.555Z'],
  ['before 2.1', `2015/07/07 12:35:01 raft: ${LEADER}`, '2015-07-07T12:35:01.000Z'],
  ['a journal', `Dec 17 12:00:00 host-1 etcd[812]: ${LEADER}`, '2026-12-17T12:00:00.000Z'],
  ['a journal in long form', `Thu 2026-12-17 12:00:00 UTC host-1 etcd[812]: ${LEADER}`, '2026-12-17T12:00:00.000Z'],
  ['a journal with zap inside', `Dec 17 17:30:00 host-1 k3s[812]: ${zap(0.25, LEADER)}`, '2026-12-17T12:00:00.250Z'],
  [
    'docker',
    JSON.stringify({ log: `${zap(0.25, LEADER)}\n`, stream: 'stderr', time: '2026-12-17T12:00:00.251Z' }),
    '2026-12-17T12:00:00.250Z',
  ],
  ['the container runtime', `2026-12-17T12:00:00.251999999Z stderr F ${zap(0.25, LEADER)}`, '2026-12-17T12:00:00.250Z'],
  [
    'the container runtime in another zone',
    `2026-12-17T12:00:00.25Z stderr F 2026-12-17 17:30:00.249000 I | raft: ${LEADER}`,
    '2026-12-17T12:00:00.249Z',
  ],
  ['kubectl', `[pod/etcd-0/etcd] ${zap(0.25, LEADER)}`, '2026-12-17T12:00:00.250Z'],
  ['kubectl with times', `[pod/etcd-0/etcd] 2026-12-17T12:00:00.251Z ${zap(0.25, LEADER)}`, '2026-12-17T12:00:00.250Z'],
  ['compose', `etcd1-1  | ${zap(0.25, LEADER)}`, '2026-12-17T12:00:00.250Z'],
  ['a harness of tests', `(member-0) (19844): ${zap(0.25, LEADER)}`, '2026-12-17T12:00:00.250Z'],
  ['a quotation', `> > ${zap(0.25, LEADER)}`, '2026-12-17T12:00:00.250Z'],
  ['PD', `2018/12/17 12:07:19.339 raft.go:857: [info] ${LEADER}`, '2018-12-17T12:07:19.339Z'],
  ['a later PD', `[2019/07/26 17:04:13.836 +08:00] [INFO] [raft.go:145] ["${LEADER}"]`, '2019-07-26T09:04:13.836Z'],
  ['CockroachDB', `I160413 05:12:15.658024 raft/raft.go:469  [group 1] ${LEADER}`, '2016-04-13T05:12:15.658Z'],
])('a line of %s', (_, line, time) => {
  const [fact, ...others] = factsOf(line);
  expect(fact).toMatchObject(leads);
  expect(isoTime(fact?.at ?? 0)).toBe(time);
  expect(others).toEqual([]);
});

test('words of 2.x say the same', () => {
  const journal = (text: string) => `May 10 10:17:51 host-2 etcd[1188]: ${text}`;
  const facts = factsOf(
    journal(`${A} [logterm: 4, index: 9] sent vote request to ${B} at term 5`),
    journal(`${B} [logterm: 4, index: 8, vote: 0] voted for ${A} [logterm: 4, index: 9] at term 5`),
    journal(`${A} received vote from ${B} at term 5`),
    journal(`${A} received vote rejection from ${B} at term 5`),
  );
  expect(facts).toMatchObject([
    { type: 'asked', pre: false, to: B, term: 5, last: { term: 4, index: 9 } },
    { type: 'answered', answer: 'cast', candidate: A, term: 5, last: { term: 4, index: 8 } },
    { type: 'heard', granted: true, from: B },
    { type: 'heard', granted: false, from: B },
  ]);
});

test('ids of voters are decimal, and beyond what a number holds', () => {
  const [fact] = factsOf(
    zap(0, `${A} switched to configuration voters=(1264876117197094953 4388133876583066176)&&(7870041377604380081) learners=()`),
  );
  expect(fact).toMatchObject({ type: 'voters', voters: [A, B, '6d3800ef87bc25b1'] });
});

test('a line that the container runtime cut is put together', () => {
  const line = zap(0, LEADER);
  const time = '2026-12-17T12:00:00.1Z stderr';
  expect(factsOf(`${time} P ${line.slice(0, 90)}`, `${time} F ${line.slice(90)}`)).toMatchObject([leads]);
});

test('a pasted line goes on in the next one, wherever it was wrapped', () => {
  const line = zap(0, LEADER);
  for (let at = 12; at < line.length - 4; at += 1) {
    expect(factsOf(line.slice(0, at), line.slice(at)), line.slice(0, at)).toMatchObject([leads]);
  }
  const text = `2026-12-17 12:00:00.555133 I | raft: ${A} became leader at term 7`;
  expect(factsOf(`> ${text.slice(0, 60)}`, `> ${text.slice(61)}`)).toMatchObject([leads]);
});

test('of a line that is cut on its right the fields that are whole are read', () => {
  const line = zap(0, 'lost TCP streaming connection with remote peer', {
    'local-member-id': A,
    'remote-peer-id': B,
    error: 'unexpected EOF',
  });
  expect(factsOf(line.slice(0, -9))).toMatchObject([{ type: 'link-lost', by: A, peer: B }]);
  // Nobody knows which term it was.
  expect(factsOf(zap(0, LEADER).slice(0, -2).replace('7', '71'))).toEqual([]);
});

test('many lines that say the same are one fact, with their number', () => {
  const lines = Array.from({ length: 1_260 }, (_, i) => zap(i / 10, 'request cluster ID mismatch', { 'remote-peer-id': B }));
  expect(factsOf(...lines)).toMatchObject([{ type: 'other-cluster', peer: B, count: 1_260 }]);
});

test('the place of a line is told, whatever the pieces of its file', () => {
  const logs = logsOf({ 'a.log': ['', 'goroutine 1 [running]:', '', zap(0, LEADER)], 'b.log': [zap(1, LEADER)] });
  expect(logs.streams.flatMap(({ facts }) => facts)).toMatchObject([
    { file: 0, line: 4 },
    { file: 1, line: 1 },
  ]);
  expect(logs).toMatchObject({ files: ['a.log', 'b.log'], lines: 5 });
});

const SAMPLES = [
  zap(0, LEADER),
  `raft2026/12/17 12:00:00 INFO: ${A} [logterm: 4, index: 8, vote: 0] cast MsgVote for ${B} [logterm: 4, index: 9] at term 5`,
  `Dec 17 12:00:00 host-1 etcd[812]: newRaft ${A} [peers: [], term: 3, commit: 12, applied: 0, lastindex: 14, lastterm: 3]`,
  JSON.stringify({ log: `${zap(0, 'added member', { 'added-peer-id': B })}\n`, stream: 'stderr', time: '2026-12-17T12:00:00.251Z' }),
  `[pod/etcd-0/etcd] 2026-12-17T12:00:00.25Z stderr F 2026-12-17 12:00:00.249000 C | etcdmain: walpb: crc mismatch`,
  '003046 VOTE S2 Granting Vote to S1 at T1',
  `[2019/07/26 17:04:13.836 +08:00] [INFO] [raft.go:145] ["${A} became follower at term 1"]`,
  'embed: initial cluster = m1=http://192.0.2.11:2380,m2=http://192.0.2.12:2380',
  zap(0, 'starting an etcd server', { name: 'm1', 'initial-cluster': 'm1=http://a:1,m2=http://b:1', 'election-timeout': '1s' }),
  zap(0, `${A} switched to configuration voters=(1264876117197094953 4388133876583066176)&&(7870041377604380081) learners=()`),
  zap(0, 'prober found high clock drift', { 'remote-peer-id': B, 'clock-drift': '2.8s' }),
  zap(0, 'server error', { error: 'the member has been permanently removed from the cluster' }).replace('"info"', '"fatal"'),
  `2026-12-17T12:00:00.1Z stderr P ${zap(0, LEADER).slice(0, 90)}`,
  `etcd1-1  | raft2026/12/17 12:00:00 INFO: raft.node: ${A} changed leader from ${B} to ${A} at term 7`,
  `I160413 05:12:15.658024 raft/raft.go:469  [group 1] ${LEADER}`,
  '--- test: disconnect(0)',
  '{"ts":1797508800.5,"tag":"trace","event":{"name":"BecomeCandidate","nid":"12","state":{"term":2,"vote":"12"},"conf":[["12"],[]]}}',
];

test('20,000 lines with anything in them are read', () => {
  const random = new Random(18);
  const pick = <T>(list: ArrayLike<T>) => list[random.below(list.length)] as T;
  const mutate = (line: string) => {
    const [from, to] = [random.below(line.length + 1), random.below(line.length + 1)];
    switch (random.below(5)) {
      case 0:
        return line.slice(0, from) + pick('\\"{}[]()>:|, \t0aZ\u0000\ud800é') + line.slice(from);
      case 1:
        return line.slice(Math.min(from, to), Math.max(from, to));
      case 2:
        return line.slice(0, from) + pick(SAMPLES).slice(to);
      case 3:
        return line.slice(0, from) + line.slice(from, to).repeat(1 + random.below(30)) + line.slice(to);
      default:
        return line.slice(0, from) + pick('\\"9a (').repeat(random.below(20_000)) + line.slice(from);
    }
  };
  const lines = Array.from({ length: 20_000 }, (_, i) => {
    let line = pick(SAMPLES);
    for (let n = random.below(4); n >= 0; n--) line = mutate(line).slice(0, 20_000);
    // Long ones take their time: a few will do.
    return i % 100 === 0 ? line : line.slice(0, 1_000);
  });
  const { streams, lines: count } = logsOf({ 'any.log': lines });
  expect(count).toBeGreaterThanOrEqual(20_000);
  for (const { facts } of streams)
    expect(facts.every(({ at, until = at, line }) => Number.isFinite(at) && until >= at - 1e15 && line > 0)).toBe(true);
});

test('no form is looked for at every place of a line with an open end: that would cost its length squared', () => {
  const folder = join(import.meta.dirname, 'read');
  const sources = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
  const forms = sources.flatMap((source) => [
    ...source.matchAll(/(?<=[\s(,[])\/((?:[^/\\\n*]|\\.)(?:[^/\\\n]|\\.)*)\/([a-z]*)(?=[,.)\];\s])/g),
  ]);
  expect(forms.length).toBeGreaterThan(40);
  const open = forms.filter(([, form = '', flags = '']) => {
    const isAnchored = form.startsWith('^') || flags.includes('y');
    return !isAnchored && /(?:[^\\]|\\.)[+*]/.test(form.replace(/\[[^\]]*\]/g, 'x'));
  });
  expect(open.map(([text]) => text)).toEqual([]);
  // Those that are put together from parts begin at the line's beginning, too.
  const built = sources.flatMap((source) => [...source.matchAll(/new RegExp\(\s*(?:String\.raw)?`(.)/g)]);
  // The rules for Raft's lines share one of these calls.
  const rules = sources.flatMap((source) => source.match(/^ {2}rule\(/gm) ?? []);
  expect(built.length + rules.length).toBeGreaterThan(7);
  expect(built.filter(([, first]) => first !== '^').map(([text]) => text)).toEqual([]);
  // Nothing that repeats stands within something that repeats without an end.
  expect(forms.filter(([, form = '']) => /[+*]\)(?:[+*]|\{\d+,\})/.test(form)).map(([text]) => text)).toEqual([]);
});
