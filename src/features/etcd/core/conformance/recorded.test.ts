/**
 * Cases that the etcd 3.6 transcripts lack, recorded from etcd 3.4.23 and 3.5.30. Output that differs in 3.6 is omitted: errors repeated
 * after a help text, `"Revision" : 0` in the fields format, newer columns, table borders, and the order of a transaction's checks.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkSession, isSession } from './session.ts';
import { checkStory } from './story.ts';

const FOLDER = join(import.meta.dirname, 'recorded');

test.each(readdirSync(FOLDER))('%s is answered letter for letter', (name) => {
  const text = readFileSync(join(FOLDER, name), 'utf8');
  expect(isSession(text) ? checkSession(text) : checkStory(text)).toBeUndefined();
});
