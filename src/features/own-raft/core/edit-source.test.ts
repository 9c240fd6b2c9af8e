import { expect, test } from 'vitest';
import { RULE_CHANGES } from '#scenario';
import { edited } from './edit-source.ts';
import { changedSource } from './paper/changes.ts';
import { PAPER_SOURCE, SNAPSHOT_SOURCE } from './paper/source.ts';

test.each(['no such text', 'this.env.persist();'])('a change of "%s", which does not occur exactly once, throws', (old) => {
  expect(() => changedSource({ edits: [[old, '']] })).toThrow(`exactly once: ${old}`);
});

test.each(RULE_CHANGES)('$id gives the same program from a source with Windows line ends', (change) => {
  const source = change.snapshots ? SNAPSHOT_SOURCE : PAPER_SOURCE;
  expect(edited(source.replaceAll('\n', '\r\n'), ...change.edits)).toBe(changedSource(change));
});
