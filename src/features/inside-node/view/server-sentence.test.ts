import { expect, test } from 'vitest';
import { presetScenario, runScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { EN, fetchChinese } from '#view/text';
import { extendInsides, substepsIn } from '../core/index.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { stepSentence } from './sentence.ts';

test('a command that is typed goes through the etcd server, its core and its store, and back to the terminal', async () => {
  const { cluster, ...scenario } = presetScenario('etcd-watch', undefined, WITH_PROGRAMS) as Scenario;
  const { frames, last } = runScenario({ cluster, ...scenario }, undefined, WITH_PROGRAMS);
  const insides = extendInsides(undefined, cluster, (number) => frames[number] as Frame, last.number);
  for (const text of [
    { ...EN, ...INSIDE_WORDS.en },
    { ...(await fetchChinese()), ...INSIDE_WORDS.zh },
  ]) {
    const said = frames.slice(1).flatMap((frame) => {
      const steps = substepsIn(insides, frames[frame.number - 1] as Frame, frame);
      return steps.map((_step, at) => stepSentence(steps, at, frame, text));
    });
    expect(said.filter(({ what }) => what === '')).toEqual([]);
    if (text.language === 'zh') continue;
    const whats = said.map(({ what }) => what);
    const put = whats.indexOf('A client runs: etcdctl put price 6');
    const told = whats.slice(put).filter((what) => /runs:|etcd server|applied|Watchers|terminal/.test(what));
    expect(told.slice(0, 7)).toMatchInlineSnapshot(`
      [
        "A client runs: etcdctl put price 6",
        "The etcd server proposes: put price = 6.",
        "Entry 14 is applied: put price = 6.",
        "The terminal shows: OK",
        "Entry 14 is applied: put price = 6.",
        "Entry 14 is applied: put price = 6.",
        "Watchers receive revision 7.",
      ]
    `);
  }
});
