import { expect, test } from 'vitest';
import { PRESETS, randomScenario } from '#scenario';
import { entriesOf } from '#sim';
import { sampleOf, sampleSize } from '#testkit/sample';
import { openDesk } from '#testkit/session/session';
import { lettersOf } from '#view/drawing';
import { entryName } from '#view/log';
import { marksOf, stepAt } from '#view/step';
import { EN } from '#view/text';
import { narratedRun, playHeadlines } from './playback.testkit.ts';

const breath = { millis: () => 0, pause: () => Promise.resolve() };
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
    const [, name] = headline.match(/(\S+=\S+) is (?:committed|discarded)/) ?? headline.match(/stores (\S+=\S+)$/) ?? [];
    return [...holds].some((number) => {
      const stored = run.frame(number).nodes.flatMap(({ log }) => entriesOf(log));
      const lost = marksOf(stepAt(run, number).marks, 'lost').flatMap(({ entries }) => entries);
      return name !== undefined && ![...stored, ...lost].some((entry) => entryName(EN, entry) === name);
    });
  });
}

test.each(sampleOf(PRESETS, 12))('$id: every headline can be read, and its entry is in sight during its hold', async ({ id }) => {
  const desk = await openDesk({ breath, fragment: `#${id}` });
  const shown = await playHeadlines(desk);
  expect(unreadable(shown)).toEqual([]);
  expect(withoutTheirEntry(desk.session, shown)).toEqual([]);
});

test('the same holds in random runs', async () => {
  const desk = await openDesk({ breath });
  for (let seed = 1; seed <= sampleSize(30, 3); seed += 1) {
    await desk.session.openScenario(randomScenario(seed), 0);
    const shown = await playHeadlines(desk, { seconds: 40 });
    expect(unreadable(shown), `seed ${seed}`).toEqual([]);
    expect(withoutTheirEntry(desk.session, shown), `seed ${seed}`).toEqual([]);
  }
});

test('a headline does not stay through the long wait for the next event', async () => {
  const shown = await playHeadlines(await openDesk({ breath, fragment: '#minority-partition?step=114' }));
  const loss = shown.findIndex(({ headline }) => headline === 'x=lost is discarded');
  expect(shown[loss].seconds).toBeLessThan(4.5);
  expect(shown[loss + 1].headline).toBe('Node 5 has taken over, and x=lost was discarded.');
});

test('a first visit leaves time to read each sentence of the introduction as well as its headlines', async () => {
  const shown = await playHeadlines(await openDesk({ breath }), { isFirstVisit: true });
  const { purpose, timer, noOp } = EN.story.introduction;
  for (const sentence of [purpose, timer, noOp]) {
    const above = shown.filter((each) => each.sentence === sentence);
    const spare = above.reduce((sum, { headline, seconds }) => sum + seconds - headlineSeconds(headline), 0);
    expect(spare, sentence).toBeGreaterThan(lettersOf(sentence) / LETTERS_PER_SECOND - 0.1);
  }
});
