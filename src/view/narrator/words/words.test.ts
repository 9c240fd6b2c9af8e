/** Ties the words to the claims, which the oracles check against frames. After rewording, run this file with `-u` and read the diff. */

import { expect, test } from 'vitest';
import { NEW_CLUSTER } from '#sim';
import { EN } from '../../text/en.ts';
import { ZH } from '../../text/zh.ts';
import { SAMPLE_CLAIMS } from './samples.testkit.ts';
import { Words } from './words.ts';

const RUN = { setup: () => NEW_CLUSTER };
const linesIn = (text) => SAMPLE_CLAIMS.map((claim) => `${claim.type}: ${new Words(RUN, text).plain([claim])}`);
const sentencesIn = (text) => SAMPLE_CLAIMS.map((claim) => new Words(RUN, text).plain([claim]));

test.each([EN, ZH])('every type of claim has its stored words in $language', async (text) => {
  expect(linesIn(text).filter((line) => /undefined|NaN|\[object|null/.test(line))).toEqual([]);
  await expect(`${linesIn(text).join('\n')}\n`).toMatchFileSnapshot(`sentences-${text.language}.txt`);
});

test('an English sentence begins with a capital, a number or a key', () => {
  expect(sentencesIn(EN).filter((sentence) => !/^(?:[A-Z0-9]|x\b)/.test(sentence))).toEqual([]);
});

test('a Chinese sentence has a space beside letters and numbers, and full-width signs', () => {
  const wrong = /[A-Za-z0-9]\p{Script=Han}|\p{Script=Han}[A-Za-z0-9,.;:?!()]| [，。；：？！）]|[，。；：？！（] /u;
  expect(sentencesIn(ZH).filter((sentence) => wrong.test(sentence) || !/\p{Script=Han}/u.test(sentence))).toEqual([]);
});
