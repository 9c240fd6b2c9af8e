/** What the page and the slides say about the comparisons in `runs.txt`, in both languages. Run the test with `-u` to rewrite the transcripts. */
import '#testkit/page-features';
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { branchVersus, PRESETS } from '#scenario';
import { compare, outcomesOf, playedFile } from '#testkit/ui/compare/comparison';
import { secondRunNotes } from '#view/compare';
import { type Catalogue, EN, fetchChinese } from '#view/text';
import { outcomeHeadline } from '../../src/ui/compare/headline.ts';
import { outcomesAt } from '../../src/ui/compare/outcomes.ts';
import { comparedScenes, comparedTitle } from '../../src/ui/course/lesson/from-run/compared-scenes.ts';
import { comparisonState, cursorOf } from '../../src/ui/state/comparison/comparison.ts';
import { sideTitles } from '../../src/ui/state/comparison/side-titles.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

const THREE = ['voters: 3', 'firstTimeouts: 155 295 295'];
const indented = (list: string): string => list.replace(/(^|; )/g, '\n  ');

/** A run is the name of a built-in scenario, or its steps. `@` names its seed and the options that replace those of three nodes. */
function scenarioIn(run: string) {
  const preset = PRESETS.find(({ id }) => id === run);
  if (preset !== undefined) return playedFile(preset.text);
  const [steps = '', setting = '1'] = run.split(' @ ');
  const [seed, ...options] = setting.split('; ');
  const cluster = options.some((option) => /^(voters|sites):/.test(option)) ? options : [...THREE, ...options];
  return playedFile(`scenario: test\nseed: ${seed}\ncluster:${indented(cluster.join('; '))}\nsteps:${indented(steps)}\n`);
}

async function transcriptOf(source: string, texts: readonly Catalogue[]): Promise<readonly string[]> {
  const [title, run = '', change = ''] = source.split('\n');
  const versus = change.startsWith('branch ') ? await branchVersus(scenarioIn(change.slice('branch '.length))) : change;
  const opened = await compare(scenarioIn(run), versus);
  await outcomesOf(opened);
  const { session, comparison } = opened;
  const { open } = comparisonState.get(session);
  const frames = comparison.sessions.map(cursorOf);
  const pages = texts.map((text) => {
    const outcome = outcomesAt(open, frames, text);
    const titles = sideTitles(text, open.versus, comparison.sessions, true);
    const { text: headline, detail, advice } = outcomeHeadline(open, outcome, text);
    const captions = outcome.remark?.type === 'inconclusive' ? [] : titles.map((name, side) => `[${name}] ${outcome.headlines[side].text}`);
    const notes = open.transfer === undefined ? [] : secondRunNotes(text, open.transfer);
    return [title, headline, ...[detail, advice, ...captions, ...notes].filter(Boolean).map((line) => `    ${line}`)];
  });
  return Array.fromAsync(texts, async (text, at) => {
    const slides = (await comparedScenes(session, text)).map(({ name, note }) => `Slide: ${name}\n    ${note}`.trimEnd());
    return [...pages[at], `Lesson: ${comparedTitle(session, text)}`, ...slides, ''].join('\n');
  });
}

test('comparisons are told as their transcripts have it', { timeout: 120_000 }, async () => {
  const texts = [EN, await fetchChinese()];
  const sources = readFileSync(new URL('runs.txt', import.meta.url), 'utf8').trimEnd();
  const told = await Array.fromAsync(sources.split('\n\n'), (source) => transcriptOf(source, texts));
  for (const [at, { language }] of texts.entries())
    await expect(told.map((each) => each[at]).join('\n')).toMatchFileSnapshot(`transcript-${language}.txt`);
});
