/**
 * Each row in this folder opens a value that a release stored, with the product's own reader, and states what the value means.
 * Never change a stored value or its meaning. A new format or version gets a new row.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';

interface FormatRow {
  readonly format: string;
  /** Reads the stored value, and returns the facts to compare. It may stub globals. */
  readonly open: () => unknown;
  readonly means: unknown;
}

export function testFormats(rows: readonly FormatRow[]): void {
  for (const { format, open, means } of rows) {
    test(format, async () => {
      onTestFinished(() => void vi.unstubAllGlobals());
      expect(await open()).toEqual(means);
    });
  }
}

/** `path` starts at the root of the repository. A `.gz` file is unpacked. */
export function storedBytes(path: string): Buffer {
  const bytes = readFileSync(new URL(`../../${path}`, import.meta.url));
  return path.endsWith('.gz') ? gunzipSync(bytes) : bytes;
}

export const storedText = (path: string): string => storedBytes(path).toString();

export const golden = (name: string): string => storedText(`tests/released/golden/${name}`);

/** Returns the browser storage that a build of an earlier commit wrote. */
export const browserProfile = (name: string) => JSON.parse(storedText(`e2e/storage/releases/${name}.json.gz`));
