/** Opens the link of every picture, and checks what its caption claims against the step that the link shows. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULE_CATALOGUE, readExpression, ruleById, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession } from '#testkit/session/session';
import { framesShown, openCompared } from '../../../compare/comparison.testkit.ts';
import { COURSE_PICTURES, PROOF_IDS, RUN_PICTURES, splitAtPictures, takePictures } from '../../content/pictures/pictures.ts';
import { pictureFragment, pictureSource, pictureStill } from './scene.ts';

const role = (node, name) => `nodes[${node}].role == "${name}"`;
const every = (nodes, condition) => nodes.map((node) => condition.replaceAll('N', node)).join(' and ');
const log = (node, ...terms) => [
  `nodes[${node}].last == ${terms.length}`,
  ...terms.map((term, at) => `termAt(${node}, ${at + 1}) == ${term}`),
];
const DENIED_IN_TERM_1 = ['leaders == 1 and leader == 1 and term == 1', role(3, 'candidate'), 'nodes[2].vote == 1'];
const TWO_LEADERS_IN_TERM_1 = ['leaders == 2 and term == 1'];
const lastCallSucceeded = ({ calls }) => calls.at(-1).result?.ok === true;
const lastCallFailed = ({ calls }) => calls.at(-1).result?.ok === false;

/** Expressions, or functions of the frame. */
const CLAIMS = {
  'with-heartbeat-timer': ['leader == 1 and term == 1', lastCallSucceeded],
  'without-heartbeat-timer': ['leader == 2 and nodes[1].up', lastCallFailed],
  'with-majority-suffices': ['leader == 1 and not nodes[3].up', lastCallSucceeded],
  'without-majority-suffices': ['leaders == 0 and not nodes[3].up', lastCallFailed],
  'with-one-vote': DENIED_IN_TERM_1,
  'without-one-vote': TWO_LEADERS_IN_TERM_1,
  'with-random-timeouts': ['leaders == 1 and term == 1'],
  'without-random-timeouts': ['count("candidate") == 3 and term > 3'],
  'with-conflicts-only': ['leader == 2 and not nodes[1].up', ...log(2, 1, 1), lastCallSucceeded],
  'without-conflicts-only': ['leader == 2', ...log(2, 1), lastCallSucceeded],
  'with-consistency-check': [1, 2, 3].flatMap((node) => log(node, 2)),
  'without-consistency-check': [({ nodes }) => nodes.map(({ pairs }) => pairs.get('x')).join() === '2,1,2'],
  'with-election-restriction': [
    'not nodes[1].up and nodes[2].vote == 0 and nodes[2].commit == 0',
    ...log(2, 1),
    ...log(3),
    role(3, 'candidate'),
  ],
  'without-election-restriction': ['leader == 3', ({ calls }) => calls[0].result.ok, ...log(2, 2)],
  'with-last-term': [...log(1, 1, 1), every([2, 3], 'nodes[N].commit == 1 and nodes[N].lastTerm == 2 and nodes[N].vote == 0')],
  'without-last-term': ['leader == 1', ...log(2, 1, 1), ...log(3, 1, 1)],
  'with-saved-vote': [...DENIED_IN_TERM_1, 'nodes[2].starts == 2'],
  'without-saved-vote': TWO_LEADERS_IN_TERM_1,
  'with-snapshot-suffix': ['leader == 2 and nodes[2].snapshot == 1 and nodes[2].last == 2', lastCallSucceeded],
  'without-snapshot-suffix': ['leader == 2 and nodes[2].snapshot == 1 and nodes[2].last == 1', lastCallSucceeded],
  'with-read-index': [role(1, 'leader'), ({ calls }) => calls.at(-1).status === 'pending'],
  'without-read-index': [role(1, 'leader'), ({ calls }) => calls.at(-1).result.value === '1'],
  silence: [
    'not nodes[3].up and nodes[4].up',
    'leaders == 0 and inflight() == 0',
    ({ links }) => links.some(({ from, cut }) => from === 4 && cut),
  ],
  'state-machines': [every([1, 2, 3], 'nodes[N].applied == 3')],
  majority: ['commit == 2', every([1, 2, 3], 'nodes[N].last == 2'), every([4, 5], 'nodes[N].last == 1')],
  overlap: [every([1, 2], 'not nodes[N].up'), 'count("down") == 2 and nodes[3].last == 2'],
  sites: [every([3, 4], 'not nodes[N].up'), 'count("down") == 2 and leaders == 0'],
  roles: ['leader == 1'],
  terms: ['leader == 3 and nodes[1].term == 3'],
  heartbeats: ['leader == 1 and term == 1'],
  'heartbeats-ignored': ['term == 4'],
  election: ['leader == 1 and not nodes[3].up'],
  'election-unanimous': ['leaders == 0 and nodes[2].vote == 1 and not nodes[3].up'],
  'one-vote': DENIED_IN_TERM_1,
  'two-votes': TWO_LEADERS_IN_TERM_1,
  timeouts: ['leaders == 1 and term == 1'],
  'timeouts-equal': ['count("candidate") == 3 and term > 3'],
  replication: ['nodes[1].commit == 2', every([2, 3], 'nodes[N].last == 2 and nodes[N].commit == 1')],
  'consistency-check': [...log(2, 1, 1), ...log(1, 1, 2, 3), 'inflight(2, 1, "MsgAppResp") == 1'],
  'old-leader': [role(1, 'leader'), 'nodes[1].term == 1 and leader == 2 and nodes[3].vote == 2 and nodes[3].last == 1'],
  repair: [...log(2, 1, 1, 3, 3)],
  'late-request': ['nodes[2].last == 2'],
  'late-request-truncated': ['commit == 2 and nodes[2].last == 1 and nodes[3].last == 0'],
  'log-matching': [1, 2, 3].flatMap((node) => log(node, 1, 2, 3)),
  'log-matching-broken': [...log(1, 1, 2, 3), ...log(2, 1, 1, 3)],
  restriction: [
    'not nodes[1].up and nodes[2].last == 1 and nodes[3].last == 0 and nodes[2].vote == 0 and nodes[2].commit == 0',
    role(3, 'candidate'),
  ],
  'restriction-ignored': ['leader == 3 and nodes[3].last == 0'],
  'last-term': [...log(1, 1, 1, 1), every([2, 3], 'nodes[N].commit == 2 and nodes[N].lastTerm == 2 and nodes[N].vote == 0')],
  'last-term-ignored': ['leader == 1 and termAt(1, 2) == 1 and committedTerm(2) == 2'],
  'earlier-term': ['leader == 1 and term == 3 and commit == 1', ...[1, 2, 3].flatMap((node) => log(node, 1, 2))],
  'no-op': ['leader == 1 and commit == 3', ...log(1, 1, 2, 3)],
  'figure-8c': ['leader == 1 and term == 4 and commit == 0', ...log(1, 1, 2, 4), ...log(2, 1, 2), ...log(3, 1, 2), ...log(5, 1, 3)],
  'commit-rule': ['leader == 5 and applied == 0', ...log(1, 1, 2, 4), every([2, 3], 'termAt(N, 2) == 3')],
  'commit-rule-counted': [every([1, 5], 'nodes[N].applied == 2'), ...log(1, 1, 2, 4), ...log(5, 1, 3)],
  'shared-voter': [
    every([1, 2, 3], 'nodes[N].last == 2'),
    role(5, 'candidate'),
    'nodes[5].last == 1 and nodes[3].term == 2 and nodes[3].vote == 0',
  ],
  'two-cases': [...log(1, 1, 2), ...log(2, 1, 2, 2), ...log(3, 1, 2, 3), every([4, 5], 'nodes[N].lastTerm == 1')],
  'state-machine-safety': ['leader == 3', ...[1, 2, 3, 4, 5].map((node) => `nodes[${node}].applied == 4 and termAt(${node}, 2) == 2`)],
  properties: ['violations == 0'],
  'saved-vote': [...DENIED_IN_TERM_1, 'nodes[2].starts == 2'],
  'forgotten-vote': TWO_LEADERS_IN_TERM_1,
  fsync: ['nodes[2].last == 2 and nodes[2].durable == 1 and inflight(2, 1) == 0'],
  'confirmed-read': [
    role(1, 'leader'),
    ({ calls, event }) => calls.at(-1).result.value === '1' && event.flight.message.type === 'MsgHeartbeatResp',
  ],
  snapshot: ['nodes[1].snapshot == 3', every([2, 3], 'nodes[N].snapshot == 0')],
  'install-snapshot': ['nodes[2].snapshot == 1 and nodes[2].last == 2'],
  'install-snapshot-discarded': ['nodes[1].last == 2 and nodes[2].last == 1 and nodes[3].last == 1 and commit == 1'],
  configurations: [({ nodes }) => nodes.map(({ conf }) => conf.voters.length).join() === '4,4,5,5,5'],
  'joint-consensus': [every([3, 4, 5], 'nodes[N].joint'), 'leaders == 1 and leader == 1 and term == 2', role(5, 'candidate')],
  'direct-switch': [every([1, 5], `${role('N', 'leader')} and nodes[N].term == 2`)],
  learners: ['nodes[1].joint', every([4, 5], `${role('N', 'learner')} and nodes[N].applied == 1`)],
  'find-leader': [role(2, 'follower'), 'nodes[2].last == 1', ({ calls }) => calls[0].status !== 'pending'],
  'no-response': ['not nodes[1].up', every([1, 2, 3], 'nodes[N].last == 1'), ({ calls }) => calls[0].status !== 'answered'],
  duplicate: ['commit == 3'],
  'read-index': [role(1, 'leader'), ({ calls }) => calls.at(-1).status !== 'answered'],
  'stale-read': [role(1, 'leader'), ({ calls }) => calls.at(-1).status === 'answered'],
};

async function frameOf(spec) {
  const { ok, run, trouble, problems } = runLesson(pictureSource(spec), 'zh', WITH_PROGRAMS);
  expect(ok, JSON.stringify({ trouble, problems })).toBe(true);
  expect([...run.expectations.filter((each) => !each.ok), ...run.warnings]).toEqual([]);
  expect(run.scenario.name).toMatch(/\p{Script=Han}/u);
  const fragment = await pictureFragment(run, spec);
  if (spec.compared !== undefined) {
    const frames = framesShown((await openCompared({ fragment })).comparison);
    expect(run.frames[pictureStill(run, spec).frame].hash).toBe(frames[0].hash);
    return frames[spec.compared.side];
  }
  const { session } = await openTestSession({ fragment });
  return session.frame(session.store.getState().cursor);
}

test.each(Object.entries(RUN_PICTURES))('%s shows what its caption says', async (name, spec) => {
  const frame = await frameOf(spec);
  const holds = (claim) => (typeof claim === 'string' ? readExpression(claim).holds(frame) : claim(frame));
  expect(CLAIMS[name].filter((claim) => !holds(claim))).toEqual([]);
  const violated = frame.violations.map(({ property }) => property);
  if (spec.harm?.violates === undefined) expect(violated).toEqual([]);
  else expect(violated).toContain(spec.harm.violates);
});

test('the course takes its pairs from the catalogue, except for Figures 8 and 10', () => {
  const ownPairs = Object.values(COURSE_PICTURES).filter(({ harm, rule }) => harm && !RULE_CATALOGUE.some(({ id }) => id === rule));
  expect(ownPairs.map(({ run }) => run)).toEqual(['figure-8', 'unit-direct-switch']);
});

test('every pair of the course has a story', () => {
  expect(Object.values(COURSE_PICTURES).filter(({ harm, answers }) => harm && ruleById(answers) === undefined)).toEqual([]);
});

test.each(['en', 'zh'])('the texts in %s place every picture, and no unknown one', (language) => {
  const folders = ['lectures/', 'chapters/'].map((folder) => new URL(`../../content/${folder}`, import.meta.url));
  const files = folders.flatMap((folder) => readdirSync(folder).map((name) => new URL(name, folder)));
  const texts = files.filter(({ href }) => href.endsWith(`.${language}.md`)).map((file) => readFileSync(file, 'utf8'));
  const { text, pictures } = takePictures(texts.join('\n'));
  expect(text).not.toContain('](picture:');
  expect(new Set(pictures.map(({ name }) => name))).toEqual(new Set([...Object.keys(COURSE_PICTURES), ...PROOF_IDS]));
});

test('only a whole line with a known name places a picture', () => {
  for (const text of [' a\n![b](picture:constructor)\n', 'See ![b](picture:roles)', '![b](roles.png)'])
    expect(splitAtPictures(text)).toEqual([text]);
  expect(splitAtPictures('a\r\n![b](picture:roles)\r\nc')).toEqual(['a', { name: 'roles', caption: 'b' }, 'c']);
});
