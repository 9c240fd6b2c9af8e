/** No summary of a seeded run says that nothing happened where an oracle, which reads only the frames, sees that something did. */
import { expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { CHANGE_CHECKS } from './change-checks.testkit.ts';
import { changesIn, differencesOf } from './changes-oracle.testkit.ts';
import { comparisonOf, isFallback, scenesOf, tells } from './changing-runs.testkit.ts';
import { problemsOfText } from './verify.testkit.ts';

const FIRST_SEED = Number(process.env.FLOTILLA_FIRST_SEED ?? 0);
const seeds = (sample) => Array.from({ length: sampleSize(500, sample) }, (_, offset) => FIRST_SEED + offset);

const PLAIN = CHANGE_CHECKS.map(([, pattern]) => new RegExp(`^${pattern}\\.$`, 'i'));
const plainSentencesIn = (text) => text.split(/(?<=\.) /).filter((sentence) => PLAIN.some((pattern) => pattern.test(sentence)));

function problemsOfScene({ evidence, headline, furtherNews = '', caption, lines, changes }) {
  const summary = lines.map(({ text }) => text.text).join(' ');
  const plain = plainSentencesIn(`${headline} ${furtherNews}`);
  const also = lines.find(({ key }) => key === 'changes')?.text.text;
  // A caption has room for two further changes, and leaves the others to the summary.
  const isFull = plainSentencesIn(furtherNews).length >= 2 || furtherNews.split('. ').length >= 2;
  const untold = changes.filter((change) => !tells(caption, change) && !(isFull && tells(summary, change)));
  const isQuiet = changesIn(evidence, 0).length === 0;
  return [
    ...(isFallback(headline) && changes.length > 0 ? [`The fallback hides ${JSON.stringify(changes)}`] : []),
    ...untold.map((change) => `${JSON.stringify(change)} is not in: ${caption}`),
    ...[...plain, also].flatMap((sentence) => (sentence === undefined ? [] : problemsOfText(evidence, sentence))),
    ...(isQuiet ? plainSentencesIn(furtherNews).map((sentence) => `A quiet scene gains: ${sentence}`) : []),
  ];
}

test('every important change of a scene is told, every plain sentence is true, and a quiet scene gains none', () => {
  const kinds = new Set();
  // Few scenes end during a lag, as one of each of the last two runs does.
  const problems = [...seeds(36), 68, 89].flatMap((seed) =>
    scenesOf(seed).flatMap((scene) => {
      for (const { kind } of scene.changes) kinds.add(kind);
      return problemsOfScene(scene).map((problem) => `${scene.name}: ${problem}`);
    }),
  );
  expect(problems).toEqual([]);
  expect([...kinds]).toEqual(
    expect.arrayContaining(['stop', 'lag', 'past lag', 'catch-up', 'snapshot', 'overwrite', 'leader', 'lost majority']),
  );
}, 1_800_000);

function problemsOfComparison({ remark, contrast, lines, sides, seen }) {
  const hidden = remark?.type === 'details' || remark?.type === 'same' ? seen() : [];
  const rows = lines.filter(({ key }) => key.startsWith('changes') || key === 'leaderless');
  const untrue = sides.flatMap((evidence, side) => {
    const ofContrast = plainSentencesIn(contrast?.sentences[side].text.replace(' in this run', '') ?? '');
    return [...ofContrast, ...rows.map(({ cells }) => cells[side].text.text)].flatMap((sentence) => problemsOfText(evidence, sentence));
  });
  const isBlank = contrast !== undefined && contrast.sentences[0].text === contrast.sentences[1].text;
  return [...hidden.map((kind) => `“${remark.text}” hides: ${kind}`), ...untrue, ...(isBlank ? ['Both sides say the same'] : [])];
}

test('no comparison calls an important difference a detail, and its plain sentences are true', async () => {
  const problems = [];
  let contrasts = 0;
  for (const seed of seeds(21)) {
    const comparison = await comparisonOf(seed);
    if (comparison === undefined) continue;
    if (comparison.contrast !== undefined) contrasts += 1;
    problems.push(...problemsOfComparison(comparison).map((problem) => `${comparison.name}: ${problem}`));
  }
  expect(problems).toEqual([]);
  expect(contrasts).toBeGreaterThan(5);
}, 1_800_000);

test('runs that differ only in jitter get no plain contrast, unless their results really differ', async () => {
  const invented = [];
  // In the last two runs another node wins, so a faulty link is the leader's in only one of them.
  for (const seed of [...seeds(12), 1_040, 1_119]) {
    const { name, contrast, sides } = await comparisonOf(seed, 'jitter 3ms');
    const plain = contrast?.sentences.flatMap(({ text }) => plainSentencesIn(text).filter((sentence) => !/won term/.test(sentence))) ?? [];
    // Other timing makes a lossy link lose other messages, which is more than timing.
    const isLossy = sides.some(({ losses }) => losses.some(({ lostBy }) => lostBy === 'chance'));
    if (plain.length > 0 && !isLossy && differencesOf(sides, false).length === 0) invented.push(`${name}: ${plain.join(' ')}`);
  }
  expect(invented).toEqual([]);
}, 1_800_000);
