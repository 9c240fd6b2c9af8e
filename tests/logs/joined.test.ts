/** A report is the same however the lines of its logs were cut, joined or repeated. */
import { describe, expect, test } from 'vitest';
import { Random } from '#raft';
import { sampleOf, sampleSize } from '#testkit/sample';
import { FORMS } from './forms.testkit.ts';
import { CHANGES, changed, storyOf, withClockSetBack } from './joined.testkit.ts';
import { allRecordings, RECORDED, readFiles, readTexts } from './recordings.testkit.ts';

const ALL = allRecordings();
const PLAIN = ALL.slice(0, RECORDED.length).filter(({ name }) => !name.startsWith('wrapped'));
const recorded = (name) => PLAIN.find((each) => each.name === name).files;

/** Raft's lines in the text format have whole seconds, and other times are kept to 50 ms. */
const toleranceOf = (files) => (files[0].text.includes('"msg') ? 50 : 1_000);

function expectSame(found, original, tolerance, label) {
  expect(found.story, label).toEqual(original.story);
  expect(Math.max(0, ...found.times.map((at, i) => Math.abs(at - original.times[i]))), label).toBeLessThanOrEqual(tolerance);
}

/** Each incident has its own seeds, so that the sample repeats cases of the whole test. */
function expectSameAfter(changes, incident, files) {
  const original = storyOf(readFiles(files));
  for (const [i, [name, change]] of Object.entries(CHANGES).entries()) {
    for (let seed = 1; seed <= sampleSize(4, 1) && changes.test(name); seed++) {
      const random = new Random(100_000 * seed + 100 * ALL.indexOf(incident) + i);
      expectSame(storyOf(readTexts(changed(files, change, random))), original, toleranceOf(files), `${name}, seed ${seed}`);
    }
  }
  return original;
}

test.each(sampleOf(ALL, 7))(
  '$name',
  (incident) => {
    const { files } = incident;
    const { counts } = expectSameAfter(/./, incident, files);
    expect(storyOf(readTexts(changed(files, CHANGES['the whole log three times']))).counts).toEqual(counts);
  },
  60_000,
);

test.each(sampleOf(PLAIN, 12))(
  '$name, in a journal and with all members in one file',
  (incident) => {
    expectSameAfter(/./, incident, FORMS.journal(incident.files));
    expectSameAfter(/whole log|every line/, incident, FORMS['one file behind the other'](incident.files));
  },
  60_000,
);

describe('reported cases', () => {
  const linesOf = (text) => text.trimEnd().split('\n');
  test.each([
    ['first-boot', 'm1', 'tail -n 60, then head -n 60', (lines) => [...lines.slice(-60), ...lines.slice(0, 60)]],
    ['leader-killed', undefined, 'every line twice', (lines) => lines.flatMap((line) => [line, line])],
    ['leader-killed', undefined, 'with an extract', (lines) => [...lines, ...lines.filter((line) => /raft|leader/.test(line))]],
    ['leader-killed', 'm3', 'without the line break after line 84', (lines) => lines.toSpliced(83, 2, lines[83] + lines[84])],
  ])('%s, %s: %s', (incident, member, _, change) => {
    const files = recorded(incident);
    const edited = files.map(({ name, text }) => ({ name, text: (member ?? name) === name ? change(linesOf(text)).join('\n') : text }));
    expectSame(storyOf(readFiles(edited)), storyOf(readFiles(files)), toleranceOf(files));
  });
});

test.each(sampleOf(PLAIN, 4))(
  '$name: a clock that was set back invents no start and no loss',
  ({ name, files }) => {
    const random = new Random(ALL.findIndex((each) => each.name === name));
    const essenceOf = (given) => {
      const { findings, restarts } = storyOf(readFiles(given)).story;
      const losses = findings.map(([code]) => code).filter((code) => /started-empty|state-went-back|data-lost|voted-twice/.test(code));
      return { losses, restarts: restarts.filter(([, , isBack]) => isBack).length };
    };
    const original = essenceOf(files);
    for (const seconds of [3, 60, 3_600]) {
      const member = random.below(files.length);
      const stepped = files.with(member, { ...files[member], text: withClockSetBack(files[member].text, seconds, random) });
      expect(essenceOf(stepped), `${seconds} s`).toEqual(original);
    }
  },
  60_000,
);
