import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { presetScenario, runScenario, type Scenario } from '../index.ts';
import { encodeLink, FRAGMENT_LIMIT, type LinkContent } from './codec.ts';
import { decodeLink } from './decode-link.ts';
import { encodeLessonLink } from './lesson-link.ts';
import { fragmentParameters, repairFragment, repairSearch } from './repair.ts';

const preset = presetScenario('leader-crash', 7) as Scenario;
const own: Scenario = { ...preset, name: 'Mine' };
const breakpoints: LinkContent['breakpoints'] = [
  // A `>` right after a line break would be taken for the mark of quoted mail, and the breakpoint left out with a notice.
  { breakpoint: { type: 'when', condition: '(1 < term) and leaders == 1' }, on: true, once: false },
  { breakpoint: { type: 'role', role: 'leader', node: 2 }, on: false, once: true },
];
const CONTENTS: readonly LinkContent[] = [
  { scenario: preset, step: 60 },
  { scenario: preset, step: undefined, view: { name: 'logs', target: 2 } },
  { scenario: own, step: undefined },
  { scenario: own, step: 60, breakpoints },
  { scenario: own, step: 60, breakpoints: breakpoints.slice(0, 1) },
  { scenario: own, step: 60, breakpoints, bookmarks: [{ frame: 5, name: '选举 (1).', note: 'Why? A & B' }] },
];
const LESSON = readFileSync('src/scenario/course/lessons/02-election.raft', 'utf8');
const LINKS = await Promise.all([...CONTENTS.map((content) => encodeLink(content, presetScenario)), encodeLessonLink(LESSON)]);

const OPENED = new Map(LINKS.map((link) => [link, decodeLink(link, presetScenario)]));

const ENDINGS = ['.', ')', ').', '。', '%20', '>', ',', '"', '）。请打开', '\u200b', '?utm_source=x', '&utm_source=x', '&fbclid=a_B-1.'];
const LINE_BREAKS = ['%0D%0A', '%0A', '\r\n', '%0D%0A%3E%20'];

const changes = fc.record({
  capitals: fc.boolean(),
  escapes: fc.nat(2),
  encodings: fc.nat(2),
  lineBreak: fc.option(fc.tuple(fc.nat(), fc.constantFrom(...LINE_BREAKS, '%20'))),
  isBrokenFirst: fc.boolean(),
  ending: fc.constantFrom('', ...ENDINGS),
});

function changed(link: string, change: typeof changes extends fc.Arbitrary<infer Change> ? Change : never): string {
  let body = link.slice(1);
  const wrap = () => {
    if (change.lineBreak === null) return;
    const [position, text] = change.lineBreak;
    // A space inside a condition cannot be told from one that belongs there.
    const condition = text === '%20' ? body.indexOf('when') : -1;
    const at = position % (condition < 0 ? body.length : condition);
    body = body.slice(0, at) + text + body.slice(at);
  };
  if (change.capitals) body = body.charAt(0).toUpperCase() + body.slice(1);
  for (let i = 0; i < change.escapes; i += 1) body = body.replaceAll('&', '&amp;');
  if (change.isBrokenFirst) wrap();
  for (let i = 0; i < change.encodings; i += 1) body = encodeURIComponent(body);
  if (!change.isBrokenFirst) wrap();
  // The browser encodes what a fragment may not contain.
  return new URL(`https://flotilla.example/#${body}${change.ending}`).hash;
}

test('a link that was changed in any combination of ways opens the same run at the same step, with all that it carries', async () => {
  const property = fc.property(fc.constantFrom(...LINKS), changes, (link, change) => {
    expect(decodeLink(changed(link, change), presetScenario)).toEqual(OPENED.get(link));
  });
  expect([...OPENED.values()].every(({ ok }) => ok)).toBe(true);
  await fc.assert(property, { numRuns: 1_000 });
});

test.each([
  '#leader-crash?seed=7&amp;step=60',
  '#leader-crash?seed=7&#38;step=60',
  '#leader-crash%3Fseed%3D7%26step%3D60',
  '#leader-crash?seed=7%26step%3D60',
  '#leader-%20crash?seed=7&step=60',
  '#LEADER-CRASH?SEED=7&STEP=60',
  '#/leader-crash/?seed=7&step=60',
  '#leader-crash?seed=7&step=60#.tracker',
  ...ENDINGS.map((ending) => `#leader-crash?seed=7&step=60${ending}`),
])('%s gives the hash of the original', (link) => {
  const opened = decodeLink(link, presetScenario);
  expect(opened.ok && runScenario(opened.value.scenario, opened.value.step).last.hash).toBe(runScenario(preset, 60).last.hash);
});

test('the links that Flotilla writes are not changed, whatever their bookmarks are called', async () => {
  expect(LINKS.map(repairFragment)).toEqual(LINKS);
  const names = fc.array(fc.constantFrom(...'a .)?&=%+#>;北', 'amp;', '%20', '%0A', '%3E'), { minLength: 1, maxLength: 8 });
  const property = fc.property(names, async (letters) => {
    const link = await encodeLink({ scenario: preset, step: 1, bookmarks: [{ frame: 1, name: letters.join('') }] }, presetScenario);
    expect(repairFragment(link)).toBe(link);
  });
  await fc.assert(property, { numRuns: 300 });
});

test('other kinds of link pass through the same repair', () => {
  expect(repairFragment('#Lesson%2FaB-_%0D%0Ac%3Fpart%3D2).')).toBe('#lesson/aB-_c?part=2');
  expect(fragmentParameters('#calm?step=1&amp;server-logs=aB-%20_c%E3%80%82').get('server-logs')).toBe('aB-_c');
});

test.each(['.', '%', '%2', ' ', '&amp;', '?', '%25', 'mark=?', '\n>'])('the longest fragment of %j is answered', (piece) => {
  expect(decodeLink(`#a${piece.repeat(FRAGMENT_LIMIT)}`.slice(0, FRAGMENT_LIMIT - 1).concat('x'), presetScenario).ok).toBe(false);
});

test('page parameters are repaired too', () => {
  expect(repairSearch('?layout=lab&amp;lang=zh', false)).toBe('?layout=lab&lang=zh');
  expect(repairSearch('?lesson=lessons/02-%0D%0Aelection).', true)).toBe('?lesson=lessons/02-election');
  expect(repairSearch('?lang=zh?utm_source=x', true)).toBe('?lang=zh&utm_source=x');
  expect(repairSearch('?embed&origin=https%3A%2F%2Fa.example', true)).toBe('?embed&origin=https%3A%2F%2Fa.example');
});
