/**
 * Checks that each kind of run has its point told. The files in `runs` hold scenarios, divided by empty lines. A comment such as
 * `# Scene 2: …` above a scenario gives the whole caption that is expected there.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { EN } from '#view/text';
import { ZH } from '../../src/view/text/zh.ts';
import { captionsOf, play } from './play.testkit.ts';

const FOLDER = new URL('runs/', import.meta.url);

describe.each(readdirSync(FOLDER))('%s', (file) => {
  const sources = readFileSync(new URL(file, FOLDER), 'utf8').split('\n\n');
  test.each(sources.map((source) => [/^scenario: (.*)/m.exec(source)[1], source]))('%s', async (_, source) => {
    const expected = [...source.matchAll(/^# (.*?): (.*)$/gm)].map(([, place, caption]) => [place, caption]);
    const played = play(source);
    const [english, chinese] = [await captionsOf(played, EN), await captionsOf(played, ZH)];
    expect(expected).not.toEqual([]);
    expect(expected.map(([place]) => [place, english.get(place)])).toEqual(expected);
    for (const [place] of expected) expect(chinese.get(place)).toMatch(/^(?!.*undefined).*\p{Script=Han}/u);
  });
});
