/** No summary of a seeded run says that nothing happened where an oracle, which reads only the frames, sees that something did. */
import { expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { SCENE_POLICY } from '../../src/view/narrator/choose/policies.ts';
import { withScenes } from '../../src/view/narrator/tests/demonstrations.testkit.ts';
import { HISTORY_EN } from '../../src/view/text/en/narrator/history.ts';
import { changesIn, differencesOf } from './changes-oracle.testkit.ts';
import { changingRun, comparisonOf } from './changing-runs.testkit.ts';
import { endsFeltOutage } from './checks/time.testkit.ts';
import { ordinaryRun } from './random-runs.testkit.ts';
import { sceneOutcomes } from './scenes.testkit.ts';
import { secondHalfRun } from './second-half-runs.testkit.ts';
import { tells } from './tellings.testkit.ts';
import { captionOf, claimsOf, flattened, tellInBoth, untrueClaims, untrueComparison } from './verify.testkit.ts';

const FIRST_SEED = Number(process.env.FLOTILLA_FIRST_SEED ?? 0);
const seeds = (sample) => Array.from({ length: sampleSize(500, sample) }, (_, offset) => FIRST_SEED + offset);

/** The claims that only state a difference between two accounts. */
const PLAIN = [
  ...['service', 'serves-again', 'outages', 'wins', 'win-count', 'any-violation', 'status', 'term'],
  ...['overwrote', 'behind', 'fell-behind', 'kept-up', 'installed', 'no-snapshot', 'value', 'members', 'not-requested'],
];

function scenesOf(makeRun, seed) {
  const run = withScenes(makeRun(seed));
  return sceneOutcomes(run).map((outcome) => {
    const { told, evidence } = tellInBoth(run, outcome);
    return { name: `${makeRun.name} ${seed}, step ${outcome.to}`, told: told[0], evidence };
  });
}

function problemsOfScene({ told, evidence }, changes) {
  const { headline, further } = told;
  const caption = captionOf(told);
  // A full caption leaves the other changes to the summary.
  const isFull = further.length >= SCENE_POLICY.room.changes || caption.length - headline.length + 1 >= SCENE_POLICY.room.sentences;
  const untold = changes.filter((change) => !tells(isFull ? claimsOf(told) : flattened(caption), change));
  const isFallback = headline.length === 1 && ['led-throughout', 'leads'].includes(headline[0].type);
  const isNeedless = ({ type }) => PLAIN.includes(type) && !(type === 'outages' && endsFeltOutage(evidence));
  const gained = changesIn(evidence, 0).length === 0 ? further.filter(isNeedless) : [];
  return [
    ...(isFallback && changes.length > 0 ? [`The fallback hides ${JSON.stringify(changes)}`] : []),
    ...untold.map((change) => `${JSON.stringify(change)} is not among ${caption.map(({ type }) => type)}`),
    ...untrueClaims(evidence, [...caption, ...told.lines.flatMap(({ claims }) => claims)]),
    ...gained.map(({ type }) => `A quiet scene gains ${type}`),
  ];
}

test('every important change of a scene is told truly, and a quiet scene gains no sentence', () => {
  const kinds = new Set();
  // Few scenes end during a lag, or have a repeated request or a node that is added during a partition, so the last runs of each list supply these.
  // Run 192 repairs a fault at the same instant, 240 has a failed transfer, 105 an unsent write without a majority, and 449 a write with two entries.
  const runs = [
    ...[...seeds(36), 68, 89, 192].map((seed) => [changingRun, seed]),
    ...[...seeds(21), 31, 105, 240, 449, 1_378].map((seed) => [secondHalfRun, seed]),
  ];
  const problems = runs.flatMap(([makeRun, seed]) =>
    scenesOf(makeRun, seed).flatMap((scene) => {
      // After a violation, the narrator tells only its harm.
      const changes = scene.evidence.last.violations.length > 0 ? [] : changesIn(scene.evidence, 1.5);
      for (const { kind } of changes) kinds.add(kind);
      return problemsOfScene(scene, changes).map((problem) => `${scene.name}: ${problem}`);
    }),
  );
  expect(problems).toEqual([]);
  const expected = [
    'stop',
    'lag',
    'past lag',
    'catch-up',
    'snapshot',
    'overwrite',
    'leader',
    'lost majority',
    'retry',
    'repeat',
    'configuration',
  ];
  expect([...kinds]).toEqual(expect.arrayContaining(expected));
}, 1_800_000);

test('a scene of writes, crashes and partitions has no sentence about a notable fact or a request’s history', () => {
  // In the last run, a restarted node refuses its vote in a term that is long over.
  const scenes = [...seeds(24), 384].flatMap((seed) => scenesOf(ordinaryRun, seed));
  // A recovery only replaces a headline which would say that nothing has happened.
  const gained = scenes.flatMap(({ name, told }) =>
    captionOf(told).flatMap(({ type, kind }) => (type in HISTORY_EN && type !== 'recovered' ? `${name}: ${kind ?? type}` : [])),
  );
  expect(scenes.length).toBeGreaterThan(50);
  expect(gained).toEqual([]);
}, 1_800_000);

function problemsOfComparison(comparison) {
  const { remark, sentences, seen } = comparison;
  const hidden = remark?.type === 'details' || remark?.type === 'same' ? seen() : [];
  const isBlank = sentences !== undefined && sentences[0] === sentences[1];
  return [
    ...hidden.map((kind) => `“${remark.text}” hides: ${kind}`),
    ...untrueComparison(comparison),
    ...(isBlank ? ['Both sides say the same'] : []),
  ];
}

test('no comparison calls an important difference a detail, and its claims are true', async () => {
  const problems = [];
  let contrasts = 0;
  // In the last three runs, different terms fail equally often, a former leader fails its pre-votes, and one command is a demotion in only one run.
  for (const seed of [...seeds(21), 336, 473, 485]) {
    const comparison = await comparisonOf(seed);
    if (comparison === undefined) continue;
    if (comparison.sentences !== undefined) contrasts += 1;
    problems.push(...problemsOfComparison(comparison).map((problem) => `${comparison.name}: ${problem}`));
  }
  expect(problems).toEqual([]);
  expect(contrasts).toBeGreaterThan(5);
}, 1_800_000);

test('runs that differ only in jitter get no plain contrast, unless their results really differ', async () => {
  const invented = [];
  // In the last two runs another node wins, so a faulty link is the leader's in only one of them.
  for (const seed of [...seeds(12), 1_040, 1_119]) {
    const { name, contrast, sentences, sides } = await comparisonOf(seed, 'jitter 3ms');
    const isPlain =
      sentences !== undefined && flattened(contrast.claims.flat()).some(({ type }) => PLAIN.includes(type) || type in HISTORY_EN);
    // Other timing makes a lossy link lose other messages, which is more than timing.
    const isLossy = sides.some(({ losses }) => losses.some(({ lostBy }) => lostBy === 'chance'));
    if (isPlain && !isLossy && differencesOf(sides, false).length === 0) invented.push(`${name}: ${sentences.join(' ')}`);
  }
  expect(invented).toEqual([]);
}, 1_800_000);
