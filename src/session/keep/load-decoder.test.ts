import { expect, test } from 'vitest';
import { decodeLink, needsOfLink, presetScenario } from '#scenario';
import { GOLDEN_LESSON } from '#testkit/scenario/link/golden-lesson-links';
import { GOLDEN_LINKS } from '#testkit/scenario/link/golden-links';
import { loadDecoder } from './load-decoder.ts';

const WRITTEN = [...GOLDEN_LINKS.map(({ link }) => link), GOLDEN_LESSON];

/** A link as it was written, as mail or chat may deliver it, and cut short. */
function formsOf(link) {
  const withCapitals = link.replace(/^#[a-z]+|beats=/g, (name) => name.toUpperCase());
  return [link, encodeURIComponent(link), link.replaceAll('&', '&amp;'), withCapitals, link.slice(0, 20)];
}

test('with only the code that it is said to need, a link is decoded as with all of it', async () => {
  for (const link of WRITTEN.flatMap(formsOf)) {
    const decode = await loadDecoder([needsOfLink(link)], presetScenario);
    expect(decode(link), link).toEqual(decodeLink(link, presetScenario));
  }
});

test('a link to a preset needs neither the code that inflates nor the reader of scenario files', () => {
  expect(needsOfLink('#leader-crash?step=30&mark=12:vote')).toEqual({
    inflate: false,
    decodeLessonPath: false,
    preset: 'leader-crash',
    seed: undefined,
  });
});
