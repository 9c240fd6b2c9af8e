/**
 * Checks that each kind of run has its point told. The files in `runs` hold scenarios, divided by empty lines. A comment such as
 * `# Scene 2: …` above a scenario gives the whole caption that is expected there. Run the test with `-u` to rewrite these comments.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EN } from '#view/text';
import { ZH } from '../../src/view/text/zh.ts';
import { captionsOf, play } from './play.testkit.ts';

const FOLDER = new URL('runs/', import.meta.url);

const CAPTION = /^# (.*?):.*$/gm;

async function withCaptions(source) {
  const played = play(source);
  const [english, chinese] = [await captionsOf(played, EN), await captionsOf(played, ZH)];
  const places = [...source.matchAll(CAPTION)].map(([, place]) => place);
  expect(places, source).not.toEqual([]);
  for (const place of places) expect(chinese.get(place), `${place} of\n${source}`).toMatch(/^(?!.*undefined).*\p{Script=Han}/u);
  return source.replace(CAPTION, (_, place) => `# ${place}: ${english.get(place)}`);
}

test.each(readdirSync(FOLDER))('the runs in %s have the captions that their comments give', async (file) => {
  const sources = readFileSync(new URL(file, FOLDER), 'utf8').split('\n\n');
  const rewritten = await Array.fromAsync(sources, withCaptions);
  await expect(rewritten.join('\n\n')).toMatchFileSnapshot(`runs/${file}`);
});
