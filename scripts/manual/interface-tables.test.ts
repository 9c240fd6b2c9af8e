/** The manual lists the keys, URL parameters and embed messages that the page handles. */
import '#testkit/page-features';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ALL_FEATURES } from '#features';
import { COURSE, decodeLink, presetScenario, RUN_PARAMETERS, VIEW_NAMES } from '#scenario';
import { SCREENS } from '#ui/app/screens/screen-list.ts';
import { TAB_NAMES } from '#ui/tabs.ts';
import { written } from '../../src/ui/actions/keys/chord.ts';
import { ACTION_IDS, SHORTCUTS } from '../../src/ui/actions/shortcuts.ts';
import { DEFAULT_CHOICES, embedHtml } from '../../src/ui/files/share/embed-html.ts';
import { ACTIONS_EN } from '../../src/view/text/en/keys.ts';
import { EN } from '../../src/view/text/en.ts';
import { MESSAGE_NAMINGS } from '../../src/view/text/message-names.ts';
import { readPage, tokensOfType } from './markdown.ts';
import { codeIn, matchesIn, rowsOf, sortedSet } from './tables.testkit.ts';

const INTERFACE = 'docs/interface.md';
const EMBEDDING = 'docs/embedding.md';

const sourceFiles = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test|\.testkit)\.tsx?$/.test(file))
    .map((file) => `${folder}/${file}`);

test('the tables list every shortcut with its action', () => {
  const documented = rowsOf(INTERFACE, 'Key').map(([keys, action]) => [action?.text.split(';')[0], keys?.code]);
  const bound = ACTION_IDS.map((action) => {
    const others = SHORTCUTS[action].otherKeys ?? [];
    return [ACTIONS_EN[action] ?? SHORTCUTS[action].label(EN), [SHORTCUTS[action].key, ...others].map(written)];
  });
  expect(Object.fromEntries(documented)).toEqual(Object.fromEntries(bound));
});

test('the table lists every key of Present', () => {
  const names: Readonly<Record<string, string>> = { ' ': 'Space', ArrowDown: '↓', ArrowUp: '↑' };
  const shared = matchesIn('src/features/present/ui/presenter-acts.ts', /^ {2}'?(\w+|.)'?: '\w+',$/gm);
  const ofWindow = matchesIn('src/features/present/ui/use-presenter-keys.ts', /[{,] (\w): /g);
  // P is only kept from reaching the page, and Esc has a paragraph of its own.
  const handled = [...shared, ...ofWindow].filter((key) => key !== 'p' && key !== 'Escape');
  expect(codeIn(INTERFACE, 'Presenter key').toSorted()).toEqual(sortedSet(handled.map((key) => names[key] ?? written(key))));
});

/** Returns the names of the URL parameters that these files read. */
function parametersReadIn(paths: readonly string[]): readonly string[] {
  const read =
    /(?:(?:[pP]arameters|[sS]earchParams|URLSearchParams\([\w.]+\))\.(?:get|getAll|has)\(|pageParameter\(|\(parameters, | PARAMETER = )'([\w-]+)'/g;
  return paths.flatMap((path) => matchesIn(path, read));
}

test('the tables list every URL parameter', () => {
  const page = [...codeIn(INTERFACE, 'Page parameter'), ...codeIn(EMBEDDING, 'Parameter')];
  const declared = [
    ...SCREENS.flatMap(({ pageParameters = [] }) => pageParameters),
    ...ALL_FEATURES.flatMap(({ app }) => app?.parameters ?? []),
  ];
  const read = parametersReadIn(['src/ui', 'src/page', 'src/features/embed', 'src/features/present'].flatMap(sourceFiles));
  expect(page.toSorted()).toEqual(sortedSet([...read, ...declared]));
  const ofFeatures = SCREENS.flatMap(({ showsRun, linkParameter }) => (showsRun ? [] : (linkParameter ?? [])));
  const ofRun = parametersReadIn(sourceFiles('src/scenario/link'));
  expect(RUN_PARAMETERS.toSorted()).toEqual(sortedSet(ofRun));
  expect(codeIn(INTERFACE, 'Run parameter').toSorted()).toEqual(sortedSet([...ofRun, ...ofFeatures]));
});

function valuesOf(path: string, firstColumn: string, parameter: string): readonly string[] {
  return rowsOf(path, firstColumn).find(([name]) => name?.text === parameter)?.[1]?.code ?? [];
}

test('the table lists the values of each page parameter', () => {
  const values = (parameter: string): readonly string[] => valuesOf(INTERFACE, 'Page parameter', parameter);
  const ofScreens = SCREENS.flatMap(({ tab }) => tab ?? []);
  expect(values('tab').toSorted()).toEqual(sortedSet([...TAB_NAMES, ...ofScreens]));
  expect(values('view')).toEqual(VIEW_NAMES);
  expect(values('names')).toEqual(MESSAGE_NAMINGS);
  expect(values('layout')).toEqual(matchesIn('src/ui/state/layout.ts', /const LAYOUTS = \[(.*)\]/g)[0]?.match(/\w+/g));
  const lessons = values('lesson').filter((id) => !/^(?:practice|decide)\/\d+$/.test(id));
  expect(COURSE.map(({ kind, id }) => `${kind}/${id}`)).toEqual(expect.arrayContaining(lessons));
});

test('the examples of run parameters open whole', async () => {
  const examples = codeIn(INTERFACE, 'Run parameter', 1).filter((code) => code.includes('='));
  expect(examples).not.toEqual([]);
  for (const example of examples) {
    const link = decodeLink(`#leader-crash?${example}`, presetScenario);
    expect(link.ok && link.value.leftOut !== true, example).toBe(true);
  }
});

test('the tables list every embed message', () => {
  const [requests = '', events = ''] = readFileSync('src/features/embed/ui/wire.ts', 'utf8').split('export type EmbedEvent');
  const typesIn = (source: string): readonly string[] => [...source.matchAll(/readonly type: '(\w+)'/g)].map(([, type = '']) => type);
  expect(codeIn(EMBEDDING, 'Request')).toEqual(typesIn(requests));
  expect(codeIn(EMBEDDING, 'Event')).toEqual(typesIn(events));
});

test('the iframe example is what Share writes', () => {
  const example = tokensOfType(readPage(EMBEDDING).blocks, 'code').find(({ lang }) => lang === 'html');
  const written = embedHtml('https://example.org/flotilla/#leader-crash?step=30', 'Flotilla: leader crash', DEFAULT_CHOICES);
  expect(example?.text.replace(/\s+/g, ' ')).toBe(written);
});
