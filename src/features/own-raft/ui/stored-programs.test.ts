import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { WorkStore } from '#page/work/store.ts';
import { FakeStorage } from '#testkit/page/storage';
import { PROGRAMS, StoredPrograms } from './stored-programs.ts';

const KEY = 'flotilla/own-raft';
const PASSED = [{ stage: 1, passed: true, isSafeAndLive: true, runs: 60 }];
const pageOn = (storage) => new StoredPrograms(new WorkStore(() => storage));

test('starting over keeps each version of the edits, also after a reload', () => {
  const storage = new FakeStorage();
  const numbers = ['first', 'second', 'first'].map((edited) => pageOn(storage).startOver('two-votes', edited, 'bug'));
  expect(numbers).toEqual([1, 2, 1]);
  expect(pageOn(storage).read().sources).toEqual({ 'two-votes': 'bug', 'copy-1-two-votes': 'first', 'copy-2-two-votes': 'second' });
});

test('a check survives a reload, counts only for its source, and is dropped once that source is gone', () => {
  const storage = new FakeStorage();
  const programs = pageOn(storage);
  programs.edit('own', 'a');
  programs.recordCheck('a', [{ ...PASSED[0], events: 9, departures: [] }]);
  expect(['a', 'b'].map((source) => pageOn(storage).checkOf(source))).toEqual([PASSED, undefined]);
  programs.edit('own', 'b');
  programs.recordCheck('b', PASSED);
  expect(['a', 'b'].map((source) => pageOn(storage).checkOf(source))).toEqual([undefined, PASSED]);
});

test('a merge keeps the checks of both versions', () => {
  const versionOf = (source) => {
    const programs = pageOn(new FakeStorage());
    programs.edit('own', source);
    programs.recordCheck(source, PASSED);
    return programs.read();
  };
  const merged = pageOn(new FakeStorage({ [KEY]: JSON.stringify(PROGRAMS.merge(versionOf('a'), versionOf('b')).value) }));
  expect(['a', 'b'].map((source) => merged.checkOf(source))).toEqual([PASSED, PASSED]);
});

test('stored checks keep their meaning, and a damaged one costs no program', () => {
  const stored = readFileSync(new URL('golden/programs-with-checks-v1.json', import.meta.url), 'utf8');
  expect(pageOn(new FakeStorage({ [KEY]: stored })).checkOf('// My Raft')).toEqual(PASSED);
  const damaged = pageOn(new FakeStorage({ [KEY]: stored.replace('"runs"', '"other"') }));
  expect([damaged.read().sources.own, damaged.checkOf('// My Raft')]).toEqual(['// My Raft', undefined]);
});
