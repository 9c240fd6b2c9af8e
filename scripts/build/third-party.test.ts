import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { notices } from './third-party.ts';

test('every library that the page is made of has its notice, with its copyright', () => {
  const text = notices();
  const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as { dependencies: Record<string, string> };
  const parts = text.split('-'.repeat(80));
  for (const [name, version] of Object.entries(dependencies)) {
    expect(
      parts.find((part) => part.includes(`\n${name} ${version} (`)),
      name,
    ).toMatch(/copyright|public domain|licen[cs]e/i);
  }
  // What they need themselves is in the page too.
  expect(text).toContain('\nd3-shape ');
  expect(text).toContain('\nscheduler ');
});
