import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStorage } from './storage.testkit.ts';
import { isWritable, json, oneOf, PLAIN_TEXT, preference, tabValue } from './storage.ts';

const COLOURS = oneOf(['red', 'green', 'blue']);
const COUNTS = json((found) => found as Record<string, number>);

let local: FakeStorage;
let session: FakeStorage;
let events: EventTarget;

beforeEach(() => {
  [local, session, events] = [new FakeStorage(), new FakeStorage(), new EventTarget()];
  vi.stubGlobal('localStorage', local);
  vi.stubGlobal('sessionStorage', session);
  vi.stubGlobal('window', events);
});
afterEach(() => void vi.unstubAllGlobals());

const deliver = (type: string, fields: object) => events.dispatchEvent(Object.assign(new Event(type), fields));

test('an invalid value gives the default and stays until the user chooses', () => {
  local.setItem('colour', 'mauve');
  local.setItem('counts', '{');
  const colour = preference('colour', COLOURS, 'red');
  expect([colour.get(), preference('counts', COUNTS, {}).get(), local.getItem('colour')]).toEqual(['red', {}, 'mauve']);
  colour.set('blue');
  expect([colour.get(), local.getItem('colour')]).toEqual(['blue', 'blue']);
});

test.each([
  ['storage', { key: 'colour' }],
  ['storage', { key: null }],
  ['pageshow', { persisted: true }],
])('a preference follows another tab after %s %o', (type, fields) => {
  const colour = preference('colour', COLOURS, 'red');
  const seen = [colour.get()];
  colour.subscribe(() => seen.push(colour.get()));
  local.setItem('colour', 'green');
  deliver(type, fields);
  expect(seen).toEqual(['red', 'green']);
});

test('updates of two tabs both survive, even before the event arrives', () => {
  const [first, second] = [preference('counts', COUNTS, {}), preference('counts', COUNTS, {})];
  expect([first.get(), second.get()]).toEqual([{}, {}]);
  first.update((counts) => ({ ...counts, a: 1 }));
  second.update((counts) => ({ ...counts, b: 2 }));
  expect(local.getItem('counts')).toBe('{"a":1,"b":2}');
});

test('an override is not stored, and lasts until this tab chooses', () => {
  const colour = preference('colour', COLOURS, 'red', 'blue');
  local.setItem('colour', 'green');
  deliver('storage', { key: 'colour' });
  expect([colour.get(), local.getItem('colour')]).toEqual(['blue', 'green']);
  colour.set('red');
  expect(colour.get()).toBe('red');
});

test.each([
  ['full', () => Object.assign(local, { refuses: () => true })],
  ['absent', () => vi.stubGlobal('localStorage', undefined)],
])('with storage %s, changes add up in the page', (_, breakStorage) => {
  breakStorage();
  const counts = preference('counts', COUNTS, {});
  counts.update((each) => ({ ...each, a: 1 }));
  counts.update((each) => ({ ...each, b: 2 }));
  expect([counts.get(), isWritable('local'), isWritable('tab')]).toEqual([{ a: 1, b: 2 }, false, true]);
});

test('a tab value survives a reload, and can be removed', () => {
  tabValue('name', PLAIN_TEXT, undefined).set('a');
  const reloaded = tabValue('name', PLAIN_TEXT, undefined);
  expect([reloaded.get(), local.length]).toEqual(['a', 0]);
  reloaded.set(undefined);
  expect([reloaded.get(), session.length]).toEqual([undefined, 0]);
});
