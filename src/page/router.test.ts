import { expect, test } from 'vitest';
import { ALL_FEATURES } from '#features';
import { PRESETS } from '#scenario';
import { Router } from './router.ts';

const SCREENS = [
  { name: 'lab', showsRun: true },
  { name: 'learn', showsRun: false },
  { name: 'lesson', showsRun: true, linkParameter: 'lesson', pageParameters: ['lesson'], runPrefix: 'lesson/' },
  ...ALL_FEATURES.flatMap(({ screens = [] }) => screens),
];

/** A router over a model of the browser's history. `opened` lists the runs that it has asked the session to open. */
function open(fragment, search = '', state = null) {
  const entries = [{ fragment, state }];
  const page = { at: 0, route: undefined, opened: [], removed: [] };
  let changed = (_entry) => {};
  const history = {
    current: () => entries[page.at],
    replace: (entry) => entries.splice(page.at, 1, entry),
    push: (entry) => entries.splice(++page.at, entries.length, entry),
    removeParameters: (names) => page.removed.push(...names),
    onChange: (listener) => {
      changed = listener;
    },
  };
  const router = new Router(SCREENS, history, new URLSearchParams(search), (route) => Object.assign(page, { route }));
  router.runAddress.onChange((run, isRevisit) => page.opened.push([run, isRevisit]));
  return Object.assign(page, {
    router,
    run: router.runAddress,
    fragments: () => entries.map((entry) => entry.fragment),
    reload: () => open(entries[page.at].fragment, '', entries[page.at].state),
    back: () => changed(entries[--page.at]),
    paste: (link) => {
      history.push({ fragment: link, state: null });
      changed(history.current());
    },
  });
}

test.each([
  ['', '', 'lab', {}, ''],
  ['#leader-crash?step=3&mark=1:a%20b', '', 'lab', {}, '#leader-crash?step=3&mark=1:a%20b'],
  ['#leader-crash?step=3&mark=1:a%20b&screen=present', '', 'present', {}, '#leader-crash?step=3&mark=1:a%20b'],
  ['#calm-election?homework=abc', '', 'homework', { homework: 'abc' }, ''],
  ['#calm-election%3Fhomework%3Dab%0Ac.', '', 'homework', { homework: 'abc' }, ''],
  ['#v1/abc?step=4&amp;server-logs=xyz', '', 'log-analysis', { 'server-logs': 'xyz' }, ''],
  ['#calm-election?etcd=7.xyz', '', 'etcd-files', { etcd: '7.xyz' }, ''],
  ['#grade?homework=abc', '', 'grade', { homework: 'abc' }, ''],
  ['#lesson/v1/abc?run=def', '', 'lesson', {}, '#lesson/v1/abc?run=def'],
  ['#v1/abc?step=9', '?lesson=challenges/01-two-leaders', 'lesson', { lesson: 'challenges/01-two-leaders' }, '#v1/abc?step=9'],
  ['', '?layout=lab&tab=own-raft&exercise=two-votes', 'code', { exercise: 'two-votes' }, ''],
  ['', '?tab=server-logs', 'log-analysis', {}, ''],
  ['#calm-election?homework=abc', '?tab=own-raft', 'homework', { homework: 'abc' }, ''],
])('%s with %s opens %s', (fragment, search, screen, parameters, run) => {
  const page = open(fragment, search);
  expect([page.route.screen, page.route.parameters, page.run.read()]).toEqual([screen, parameters, run]);
  expect(open(page.fragments()[0]).route).toEqual(page.route);
});

test('the address of every screen opens that screen, whatever its parameters and the run imply', () => {
  for (const { name } of SCREENS) {
    const page = open('#lesson/v1/abc?step=1');
    const parameters = { homework: 'a', lesson: 'lessons/02-election' };
    page.router.navigate({ screen: name, parameters });
    expect(open(page.fragments().at(-1)).route).toMatchObject({ screen: name, parameters });
  }
});

test('no screen has the name of a preset or of another screen', () => {
  const names = [...SCREENS.map(({ name }) => name), ...PRESETS.map(({ id }) => id)];
  expect(new Set(names).size).toBe(names.length);
});

test('the run is written before its entry is left, and waits behind a screen without a run', () => {
  const page = open('#figure-8?step=1');
  page.run.onLeave(() => page.run.write('#figure-8?step=2'));
  page.router.navigate({ screen: 'learn' });
  page.run.write('#figure-8?step=2');
  expect(page.fragments()).toEqual(['#figure-8?step=2', '#learn']);
  page.back();
  expect([page.route.screen, page.opened]).toEqual(['lab', [['#figure-8?step=2', true]]]);
});

test('opening a run takes one entry, and leaves any screen that does not accept it', async () => {
  for (const [screen, expected] of [
    ['lab', 'lab'],
    ['learn', 'lab'],
    ['lesson', 'lab'],
    ['code', 'code'],
  ]) {
    const page = open('#figure-8?step=1');
    page.router.navigate({ screen });
    await Promise.resolve();
    const before = page.fragments();
    page.run.willPush();
    page.run.write('#figure-8?step=1');
    page.run.push('#figure-7?step=5');
    expect([page.route.screen, page.fragments().slice(0, -1)]).toEqual([expected, before]);
    expect(page.fragments().at(-1)).toMatch(/^#figure-7/);
  }
});

test('a screen and the run that it opens share an entry', () => {
  const page = open('#log-analysis');
  page.router.navigate({ screen: 'incident-replay' });
  page.run.willPush();
  page.run.push('#v1/abc?step=5');
  expect(page.fragments()).toEqual(['#log-analysis', '#v1/abc?step=5&screen=incident-replay']);
});

test('the link of a lesson opens the lesson screen also when it comes from a file', () => {
  const page = open('#figure-8?screen=code');
  page.run.willPush();
  page.run.push('#lesson/v1/abc?step=1');
  expect([page.route.screen, page.fragments().at(-1)]).toEqual(['lesson', '#lesson/v1/abc?step=1']);
});

test('a pasted link replaces the screen, and one without a run keeps the open run', () => {
  const page = open('#incident?server-logs=abc');
  page.paste('#figure-8');
  expect([page.route.screen, page.opened]).toEqual(['lab', [['#figure-8', false]]]);
  page.paste('#?screen=code');
  expect([page.route.screen, page.opened.length, page.fragments().at(-1)]).toEqual(['code', 1, '#figure-8?screen=code']);
});

test('screens and parameters of a later version stay in the address', () => {
  const screen = open('#calm-election?screen=quiz&quiz=abc');
  screen.run.write('#calm-election?step=5');
  const parameter = open('#calm-election?quiz=abc');
  parameter.run.write('#calm-election?step=5');
  expect([...screen.fragments(), ...parameter.fragments()]).toEqual([
    '#calm-election?screen=quiz&quiz=abc',
    '#calm-election?step=5&quiz=abc',
  ]);
});

const SLIDE = { screen: 'present', parameters: { from: 'lecture', item: '4' }, data: 'deck' };

function openRun(page, fragment) {
  page.run.willPush();
  page.run.push(fragment);
}

function coveredSlide() {
  const page = open('#leader-crash?step=3');
  page.router.navigate(SLIDE);
  page.router.prepareCover('#rule-one-vote').show();
  return page;
}

test('only the run that is shown writes the address', () => {
  const page = coveredSlide();
  page.run.write('#leader-crash?step=4');
  expect(page.fragments().slice(2)).toEqual(['#rule-one-vote?screen=present']);
  expect(page.route.covered).toMatchObject({ screen: 'present' });
});

test.each([
  ['Closing', (page) => page.router.uncover()],
  ['Back', (page) => page.back()],
])('%s returns to the covered screen with its data', (_way, leave) => {
  const page = coveredSlide();
  leave(page);
  expect(page.route).toEqual({ ...SLIDE, isChosen: true });
});

test('a reload keeps the addresses of the rule and the covered screen', () => {
  const page = coveredSlide().reload();
  expect([page.run.read(), page.router.coverAddress().read()]).toEqual(['#leader-crash?step=3', '#rule-one-vote']);
  page.router.uncover();
  expect(page.fragments().at(-1)).toBe('#leader-crash?step=3&screen=present&from=lecture&item=4');
});

test.each([
  ['another screen', (page) => page.router.navigate({ screen: 'learn' })],
  ['a pasted link', (page) => page.paste('#calm-election')],
  ['a scenario', (page) => openRun(page, '#figure-8')],
  ['the link of a lesson', (page) => openRun(page, '#lesson/abc')],
])('%s closes the rule, and Back returns to it', (_what, leave) => {
  const page = coveredSlide();
  leave(page);
  expect(page.route.covered).toBeUndefined();
  page.back();
  expect(page.router.coverAddress().read()).toBe('#rule-one-vote');
});

test('a slide that an old entry covers does not replace the run that was opened since', () => {
  const page = coveredSlide();
  openRun(page, '#figure-8');
  page.back();
  page.router.uncover();
  expect(page.fragments().at(-1)).toBe('#figure-8');
});

test('a visit lasts through a rule, Back and a reload, and a link to the same page begins another', () => {
  const page = open('#learn?chapter=elections');
  const visit = page.router.visitId();
  expect(page.reload().router.visitId()).toBe(visit);
  page.router.prepareCover('#rule-one-vote').show();
  page.router.uncover();
  page.router.navigate({ screen: 'teach' });
  page.back();
  expect(page.router.visitId()).toBe(visit);
  page.paste('#learn?chapter=elections');
  expect(page.router.visitId()).not.toBe(visit);
  expect(page.reload().router.visitId()).toBe(page.router.visitId());
});
