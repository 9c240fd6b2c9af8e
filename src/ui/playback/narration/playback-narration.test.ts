import { expect, test } from 'vitest';
import { PRESETS } from '#scenario';
import { entriesOf } from '#sim';
import { sampleOf, sampleSize } from '#testkit/sample';
import { randomScenario } from '#testkit/scenario/sample/random';
import { openTestSession } from '#testkit/session/session';
import { lettersOf } from '#view/drawing';
import { entryName } from '#view/log';
import { marksOf, stepAt } from '#view/step';
import { EN } from '#view/text';
import { narratedRun, playHeadlines } from './playback.testkit.ts';

const scheduler = { millis: () => 0, pause: () => Promise.resolve() };
const LETTERS_PER_SECOND = 18;

const headlineSeconds = (headline) => Math.min(3.8, 0.6 + lettersOf(headline) / LETTERS_PER_SECOND);

/** The last headline is left out, because it stays. */
function unreadable(shown) {
  return shown.slice(0, -1).filter(({ headline, seconds }) => seconds < headlineSeconds(headline) - 0.06);
}

/** Returns the headlines that name a write which no log shows during their hold, not even struck out. */
function withoutTheirEntry(session, shown) {
  const run = narratedRun(session);
  return shown.filter(({ headline, holds }) => {
    const [, name] = headline.match(/(\S+=\S+) is (?:committed|discarded)/) ?? headline.match(/appends (\S+=\S+)$/) ?? [];
    return [...holds].some((number) => {
      const stored = run.frame(number).nodes.flatMap(({ log }) => entriesOf(log));
      const lost = marksOf(stepAt(run, number).marks, 'lost').flatMap(({ entries }) => entries);
      return name !== undefined && ![...stored, ...lost].some((entry) => entryName(EN, entry) === name);
    });
  });
}

// In the first scenario, the latency in the outcome must not follow the jitter.
const IDS = new Set(['slow-leader-disk', ...sampleOf(PRESETS, 12).map(({ id }) => id)]);

test.each([...IDS])('%s: every headline can be read, and its entry is in sight during its hold', async (id) => {
  const testSession = await openTestSession({ scheduler, fragment: `#${id}` });
  const shown = await playHeadlines(testSession);
  expect(unreadable(shown)).toEqual([]);
  expect(withoutTheirEntry(testSession.session, shown)).toEqual([]);
});

test('the same holds in random runs', async () => {
  const testSession = await openTestSession({ scheduler });
  for (let seed = 1; seed <= sampleSize(30, 3); seed += 1) {
    await testSession.session.openScenario(randomScenario(seed), 0);
    const shown = await playHeadlines(testSession, { seconds: 40 });
    expect(unreadable(shown), `seed ${seed}`).toEqual([]);
    expect(withoutTheirEntry(testSession.session, shown), `seed ${seed}`).toEqual([]);
  }
});

test('the headline of a lost write stays until its rule has been read, but not through the long wait for the next event', async () => {
  const shown = await playHeadlines(await openTestSession({ scheduler, fragment: '#minority-partition?step=114' }));
  const loss = shown.findIndex(({ headline }) => headline === 'x=lost is discarded');
  const { headline, sentence, seconds } = shown[loss];
  expect(seconds).toBeCloseTo(headlineSeconds(headline) + lettersOf(sentence) / LETTERS_PER_SECOND + 0.4, 0);
  expect(shown[loss + 1].headline).toBe('Node 5 has taken over, and x=lost was discarded.');
});

test('a first visit leaves time to read each sentence of the introduction as well as its headlines', async () => {
  const shown = await playHeadlines(await openTestSession({ scheduler }), { isFirstVisit: true });
  const { timer, majority, purpose } = EN.story.introduction;
  for (const sentence of [timer, majority, purpose, EN.story.rule.noOp]) {
    const above = shown.filter((each) => each.sentence === sentence);
    const spare = above.reduce((sum, { headline, seconds }) => sum + seconds - headlineSeconds(headline), 0);
    expect(spare, sentence).toBeGreaterThan(lettersOf(sentence) / LETTERS_PER_SECOND - 0.1);
  }
});

test('a first visit has a leader after about 12 seconds, and is calm after about 27', async () => {
  const testSession = await openTestSession({ scheduler });
  testSession.session.setPlay({ sentenceLetters: 1 });
  const shown = await playHeadlines(testSession, { isFirstVisit: true, scenes: [{ frame: 300, name: 'Steady state' }] });
  const secondsUntil = (pattern) =>
    shown
      .slice(
        0,
        shown.findIndex(({ headline }) => pattern.test(headline)),
      )
      .reduce((sum, { seconds }) => sum + seconds, 0);
  expect(secondsUntil(/wins/)).toBeLessThan(13);
  expect(secondsUntil(/is the leader/)).toBeLessThan(28);
});

test('a read at an isolated leader is told as a request, as waiting, and as given up', async () => {
  const testSession = await openTestSession({ scheduler, fragment: '#calm-election?step=60' });
  await testSession.session.act({ type: 'partition', groups: [[3], [1, 2, 4, 5]] });
  await testSession.session.act({ type: 'request', node: 3, op: { type: 'get', key: 'x' } });
  const shown = (await playHeadlines(testSession)).filter(({ headline }) => /read.* x$/.test(headline));
  expect(shown.map(({ headline, sentence }) => [headline, sentence])).toEqual([
    ['A client asks node 3 to read x', EN.story.rule.readWaits],
    ['Node 3 has not answered the read of x', EN.story.rule.readWaits],
    ['The client gives up on the read of x', EN.events.callTimeoutSo(true)],
  ]);
});

test('a failed transfer and the write that it blocks are told with their reasons', async () => {
  const shown = await playHeadlines(await openTestSession({ scheduler, fragment: '#transfer-timeout' }));
  expect(shown.slice(0, 3).map(({ headline, sentence }) => [headline, sentence])).toEqual([
    ['Node 2 is asked to transfer leadership to node 3', undefined],
    ['Node 2 refuses the write x=1', 'A leadership transfer is in progress.'],
    ['Node 2 aborts the leadership transfer', EN.reasons.transferOver(3)],
  ]);
});

test('after the campaigns of a cut-off follower, the step-down has its own hold', async () => {
  const shown = await playHeadlines(await openTestSession({ scheduler, fragment: '#disruptive-returner' }));
  const headlines = shown.map(({ headline }) => headline);
  expect(headlines).not.toContain(EN.story.headline.noMajority);
  expect(shown.find(({ headline }) => /steps down/.test(headline)).holds).toEqual(new Set([201]));
});
