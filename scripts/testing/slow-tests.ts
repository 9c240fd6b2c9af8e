/** The unit test files that the quick tier leaves out. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';

export const SLOW_TESTS: readonly string[] =
  readFileSync(resolve(import.meta.dirname, 'slow-tests.txt'), 'utf8').match(/^[^#\s]\S*/gm) ?? [];
