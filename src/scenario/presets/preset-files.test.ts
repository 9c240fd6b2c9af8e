/** Each preset is a scenario file: it reads, it tells what it says, and what it does is what it always did, with its own seed and others. */

import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { BOOKMARK_LENGTH, BOOKMARKS_KEPT, NOTE_LENGTH } from '../bookmark.ts';
import { bookmarksOf } from '../bookmark-text.ts';
import { printScenarioFile } from '../file/print.ts';
import { readScenarioFile, type ScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { playedPreset } from '../played-preset.testkit.ts';
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { expectPinned, withSortedKeys } from '../run-pins.testkit.ts';
import { PRESETS, presetScenario, presetWords } from './library.ts';
import { fileOfRun } from './preset-file.ts';

/** Fingerprints of the acts with the preset's own seed, with 7 and with 19: a link `#id?seed=7` shows for ever what it showed. */
const PINNED: readonly (readonly [id: string, own: number, withOwn: string, with7: string, with19: string])[] = [
  ['calm-election', 11, '4f53cda18c2b', '4f53cda18c2b', '4f53cda18c2b'],
  ['split-vote', 4, 'e8b6ce2a7ea4', '70e1ae094341', 'd2d91610a6a1'],
  ['leader-crash', 2, 'd40bf51873ff', '324ad22d3faa', '754534640a38'],
  ['minority-partition', 3, 'aaff1676a0cf', '9722f5afa9a6', '2a7c02b91a82'],
  ['follower-far-behind', 5, 'f7337f668581', 'ea348897eaa3', '2bb4cd2437ec'],
  ['disruptive-returner', 6, '2a5d085891a3', '2a5d085891a3', '14cf5e5a33e3'],
  ['disruptive-returner-prevote', 6, '8b63571f027e', '16d18b12a80e', 'a740d0610823'],
  ['exactly-once', 4, '92de8d30fa78', 'f405d605e2a4', '41305bb6e813'],
  ['async-writes', 2, '2ecd3333e7ae', '4de40a4dabf6', '38172edfb883'],
  ['slow-disk', 2, 'e19db0951599', '0e24239162ae', '3c4238dbe138'],
  ['lucky-crash', 2, 'f424a798ce1a', 'bdb707d75eeb', '5acb216f9ea4'],
  ['torn-record', 2, 'ff74648ad9cc', '8ba287c47fd4', '83b3af54b8e6'],
  ['failed-flush', 2, '62f07ea7ba75', 'f7b23a691cb1', '2cf5f94b5c14'],
  ['full-disk', 2, '40bf296a8165', '26ceaf2e0c7e', '5cf51a1d5842'],
  ['flipped-bit', 2, '5d474ae5a87b', '7b256a468778', 'dde440b8b946'],
  ['flipped-tail', 2, '1780ad1e0039', '93a7d29c414b', '42103b3b4a61'],
  ['flipped-header', 2, 'd78e6f0ff7d3', '3c445f3b7429', '5060adf742cd'],
  ['flipped-snapshot', 2, 'f89ef9d79fe5', '71777bdce507', 'ae3c3d3f0e4e'],
  ['lost-disk', 2, 'da21c2574919', 'a27223eff941', 'c2a955cec071'],
  ['snapshot-limbo', 5, '13706898e83e', '0601954cacb0', '0d82fda80f49'],
  ['answers-lost', 1, '799f7d7d85b4', '168cca98d5b5', '168cca98d5b5'],
  ['lying-disk', 2, '6d3a8778ae33', 'c842f671da15', 'f3c22d5678c2'],
  ['stale-disk', 2, 'a0357433cf96', '68685ece8789', 'e0839a45361b'],
  ['lease-drift', 1, '159b9ec17b10', '29b401ab13d2', '77e12914fbb0'],
  ['twenty-five', 1, 'b84fe2990594', '072d10ea66c2', '6ae45a622155'],
  ['fifty', 1, 'f931f0a87238', '36e38fc5625f', '06791dc9ad3b'],
  ['figure-8', 1, '41ea11eea83c', 'c0cec0a5c991', '236d469ae811'],
  ['vote-not-saved', 1, '314ea61710e3', '314ea61710e3', '314ea61710e3'],
  ['vote-before-disk', 1, 'a977754bb7cb', 'a977754bb7cb', 'a977754bb7cb'],
  ['double-vote', 1, '4f53cda18c2b', '4f53cda18c2b', '4f53cda18c2b'],
  ['sole-voter', 1, '7222739f8a64', '7222739f8a64', '7222739f8a64'],
  ['ack-before-disk', 1, 'd39a7ae25f0f', 'd3dc68eab28a', 'd3dc68eab28a'],
  ['read-too-early', 1, '58ce91570585', 'd4e77b95e42e', 'e4d03ab52a5e'],
  ['old-echo', 1, 'ad137e7e25ea', '294fa18606df', 'e02f69b1762d'],
  ['unasked-read', 1, '40771f7750c5', '40771f7750c5', '7d7265f8f3d2'],
  ['old-append', 1, '2b5eb5673d1e', '05c2d2069bb3', '05c2d2069bb3'],
  ['any-previous', 1, '6b38c7e35878', '6b38c7e35878', '5cb37487a524'],
  ['joint-for-ever', 1, '38ece25aecd7', '38ece25aecd7', '38ece25aecd7'],
  ['deaf-leader', 1, 'ecbf9a1f9ba8', 'ecbf9a1f9ba8', 'ecbf9a1f9ba8'],
  ['ongaro-2015', 1, 'cfa71354b54e', 'cfa71354b54e', '4e36a5bdfdde'],
  ['snapshot-not-synced', 1, 'cad6b64f1d4a', '0a031b898d76', 'ea1044b3b195'],
  ['cut-at-damage', 1, '712113fa3c32', '712113fa3c32', 'ef5bcb5490db'],
  ['equal-timeouts', 1, '4f53cda18c2b', '4f53cda18c2b', '4f53cda18c2b'],
  ['leadership-transfer', 3, '116c8e7a450b', 'a62dbe0f7be9', '8e7e500d644e'],
  ['log-replication', 3, 'c09fdfb6b888', '821c2fb70836', '732ec4384b7a'],
  ['log-repair', 4, '9918974d0bcd', '76a48f465302', '791b0592d865'],
  ['figure-7', 1, 'd3e8c39beff6', 'cd17c30e1684', 'c157ece377b1'],
  ['add-member', 2, 'e75c5a70bc07', '7904b06de2f6', '15fea650efed'],
  ['learner', 2, 'fdf81c1489bc', '0537a957efd0', '7f83c0fe0b65'],
  ['joint-consensus', 1, '0bfc138f38e8', '0bfc138f38e8', '0bfc138f38e8'],
  ['read-index', 2, '785fe2cc778c', 'a3c4b8851895', 'ec12cb702963'],
  ['lease-read', 2, 'c09b683f947d', 'a453137dc192', 'b828c5b97a25'],
  ['one-connection', 5, '90b654473b28', '0f33c23f7f61', '7851674838a8'],
  ['two-connections', 5, 'a08173b1af70', '0d6cf0930976', '31a951a0d1fb'],
  ['unreachable', 3, 'a6164281d589', '5eccb23754ac', '4e475308827c'],
  ['snapshot-loop', 5, '1ef90020f386', 'd76c069ccb8f', '6e1211ea1e7f'],
  ['inside-write', 2, '2cbcb70f610d', 'd52b66f091e5', 'd52b66f091e5'],
  ['inside-read', 2, '712058a7fe73', '80f034af17e3', '80f034af17e3'],
  ['inside-election', 1, '4f53cda18c2b', '4f53cda18c2b', '4f53cda18c2b'],
  ['inside-snapshot', 5, 'f46f1a53b94e', 'b62b33813742', 'bac6154d9761'],
  ['inside-restart', 5, 'c41bc11ff0e7', '8cfb855428d9', '226f44978d6f'],
  ['two-regions', 10, '66efc7085da0', '44c2adac74f1', '7b8cbbd4b742'],
  ['one-disk', 1, '454cecb8ffa3', '0c01da5d8504', '397003f84d06'],
  ['region-split', 10, 'de10b1ed799f', 'c662f0eee4ab', 'f396c0a5d73a'],
  ['region-epochs', 10, '8e94af4c2820', '1cf869123932', 'f3b7076c07e4'],
  ['region-moves', 3, '49564859a9de', '8e20c5008cc8', 'acab94bebfc5'],
  ['region-first-vote', 4, 'd5cc1c95144a', '81e6f457a2ed', '0f1f292a75c6'],
  ['region-grows', 6, 'e81cb1927474', '7a80d29c9ea3', '8cbdb6c78878'],
  ['region-heartbeats', 6, '7cc6305ab111', '5d81271833e3', '8d1bee72e626'],
  ['region-asleep', 2, 'a4df64533112', 'bbdbe9cfd151', '0846bf583789'],
  ['region-liveness', 6, '1eea9886217b', '4f508d2b1381', '8fd9bbb2e3c8'],
  ['region-forgotten', 1, 'cca4810c0ea3', '8ffe5599b614', 'c6e4b763af61'],
  ['region-zones', 12, '329ea7420567', '48a8fcc978be', 'f308aa0118a4'],
];

function fileOf(id: string): ScenarioFile {
  const read = readScenarioFile(PRESETS.find((each) => each.id === id)?.text ?? '');
  if (!read.ok) throw new Error(`${id}: ${JSON.stringify(read.problems)}`);
  return read.file;
}

function fingerprint(id: string, seed: number | undefined): string {
  const acts = presetScenario(id, seed, WITH_PROGRAMS)?.acts ?? expect.unreachable();
  return createHash('sha256').update(JSON.stringify(acts, withSortedKeys)).digest('hex').slice(0, 12);
}

/** A space where Chinese has none, or none where it has one. */
const BADLY_SET =
  /[A-Za-z0-9]\p{Script=Han}|\p{Script=Han}[A-Za-z0-9]|\p{Script=Han}[,.;:?!()]| [，。；：？！）]|[，。；：？！（] |[.;?!]$/u;
const numbersIn = (text: string) => (text.match(/\d+(\.\d+)*/g) ?? []).sort();

test('every preset has the name of its file, a title, a summary, and a place of its own in a chapter', () => {
  const files = PRESETS.map(({ id }) => fileOf(id));
  expect(files.map(({ name }) => name)).toEqual(PRESETS.map(({ id }) => id));
  expect(files.filter(({ title, name, summary }) => title === name || summary === '')).toEqual([]);
  expect(files.map(({ chapter }) => chapter?.name)).toEqual(PRESETS.map(({ chapter }) => chapter));
  const places = files.map(({ chapter }) => `${chapter?.name} ${chapter?.place}`);
  expect(new Set(places).size).toBe(places.length);
});

test('titles and summaries contain no internal code of a broken rule', () => {
  const texts = PRESETS.flatMap(({ id }) => ['en', 'zh'].map((language) => presetWords(id, language)));
  expect(texts.filter((words) => /\bM\d\d\b|\bbug \d/.test(`${words?.title} ${words?.summary}`))).toEqual([]);
});

test('a preset is listed in the language asked for; what is no preset has no words', () => {
  expect(presetWords('leader-crash', 'en')?.title).toBe('Leader crash');
  expect(presetWords('leader-crash', 'zh')?.title).toBe('领导者宕机');
  expect(['My run', 'toString', ''].map((id) => presetWords(id, 'en'))).toEqual([undefined, undefined, undefined]);
});

test('what is read for the list is what the whole file says', () => {
  for (const { id } of PRESETS) {
    const { title, summary, steps, zh } = fileOf(id);
    const scenes = steps.flatMap(({ action }) => (action.type === 'beat' ? action.name : []));
    expect(presetWords(id, 'en')).toEqual({ title, summary, scenes });
    expect(presetWords(id, 'zh')?.scenes).toEqual(scenes.map((name) => zh.get(name)?.[0]));
  }
});

test.each(PINNED)('%s does what it did, with its seed %i and with others', (id, own, ...wanted) => {
  expect(fileOf(id).seed).toBe(own);
  expect([undefined, 7, 19].map((seed) => fingerprint(id, seed))).toEqual(wanted);
});

describe.each(PRESETS)('$id', ({ id, text, chapter }) => {
  const run = playedPreset(id);

  test('keeps its run', () => expectPinned(`presets/${id}`, run, run.last));

  test('tells what it says, with comments and expectations', () => {
    expect(run.trouble).toBeUndefined();
    expect(run.expectations.filter(({ ok }) => !ok)).toEqual([]);
    const said = run.expectations.map((each) => each.text);
    // Where a rule is broken or a disk is beyond the model, the violation is what is expected.
    expect(said).toContainEqual(expect.stringMatching(/^expect (safe$|violation [a-z-]+)/));
    expect(said.some((each) => each.startsWith('expect violation'))).toBe(run.last.violations.length !== 0);
    expect(text).toMatch(/^(# .*\n){2,6}scenario: /);
    if (chapter === 'bugs') expect(text).toMatch(/\n {2}brokenRules: M\d\d\n/);
  });

  test('has at least three moments, each with its name and something to say', () => {
    const { beats } = run;
    expect(beats.length).toBeGreaterThanOrEqual(3);
    expect(new Set(beats.map(({ name }) => name)).size).toBe(beats.length);
    for (const { name, note } of beats) {
      expect(name.length).toBeLessThanOrEqual(35);
      expect(note.length).toBeGreaterThan(20);
      // The note is the second line of a slide.
      expect(note.length, note).toBeLessThanOrEqual(180);
    }
    // One a frame and within the limits of bookmarks: nothing is joined or cut when the file is played and opened.
    expect(beats.length).toBeLessThanOrEqual(BOOKMARKS_KEPT);
    expect(Math.max(...beats.map(({ name, note }) => Math.max(name.length - BOOKMARK_LENGTH, note.length - NOTE_LENGTH)))).toBeLessThan(0);
    expect(bookmarksOf(beats)).toEqual(beats);
  });

  test('is told in Chinese, too: title, summary and every beat, set as Chinese is, with the same numbers', () => {
    const { title, summary, steps, zh } = fileOf(id);
    const beats = steps.flatMap(({ action }) => (action.type === 'beat' ? [[action.name, action.note] as const] : []));
    const english = new Map([[title, summary], ...beats]);
    expect([...zh.keys()].sort()).toEqual([...english.keys()].sort());
    for (const [key, [name, note]] of zh) {
      for (const said of [name, note]) expect(said, key).toMatch(/\p{Script=Han}/u);
      expect(`${name}。${note}`, key).not.toMatch(BADLY_SET);
      expect(numbersIn(note), key).toEqual(numbersIn(english.get(key) ?? ''));
    }
  });

  test('is the preset, whether it is opened or played to its end', () => {
    expect(run.scenario).toEqual(presetScenario(id, undefined, WITH_PROGRAMS));
  });
});

describe('the file of a run', () => {
  const scenario = presetScenario('leader-crash', undefined) ?? expect.unreachable();
  const text = PRESETS.find(({ id }) => id === 'leader-crash')?.text.replace(/^zh:\n[\s\S]*/m, '') ?? '';
  const played = (file: string) => {
    const read = readScenarioFile(file);
    return read.ok ? { show: read.file.show, ...runScenarioFile(read.file) } : expect.unreachable(JSON.stringify(read.problems));
  };

  test('of a preset is the very file of the preset, without its Chinese', () => {
    expect(fileOfRun({ scenario })).toBe(text);
    expect(fileOfRun({ scenario, show: 60 })).toBe(text.replace('seed: 2\n', 'seed: 2\nshow: 60\n'));
  });

  test('has the seed, the moment and the bookmarks of the run, and the preset’s own beats once', () => {
    const other = presetScenario('leader-crash', 19) ?? expect.unreachable();
    const own = bookmarksOf(played(fileOfRun({ scenario: other })).beats);
    const bookmarks = [...own, { frame: 40, name: 'mine', note: 'Look: "here" # and there', view: { name: 'space-time' } }];
    const run = played(fileOfRun({ scenario: other, show: 60, bookmarks }));
    expect([run.scenario, run.show, bookmarksOf(run.beats)]).toEqual([other, 60, bookmarks.sort((a, b) => a.frame - b.frame)]);
    expect(own.length).toBeGreaterThan(2);
  });

  test('of as many bookmarks as are kept has these alone, for the preset’s own beats would be too many', () => {
    const bookmarks = Array.from({ length: BOOKMARKS_KEPT }, (_, frame) => ({ frame, name: `mine ${frame}` }));
    expect(bookmarksOf(played(fileOfRun({ scenario, bookmarks })).beats)).toEqual(bookmarks);
  });

  test('of a changed preset is printed, act by act', () => {
    const changed = { ...scenario, acts: scenario.acts.slice(0, 2) };
    expect(fileOfRun({ scenario: changed })).toBe(printScenarioFile({ scenario: changed }));
    expect(played(fileOfRun({ scenario: changed })).scenario).toEqual(changed);
  });
});
