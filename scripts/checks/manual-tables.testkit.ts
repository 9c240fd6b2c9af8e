/** Reads the sections and tables of the pages in docs/, for tests that compare them with the code. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';

/** Returns the text between a second-level heading and the next one. */
export function section(page: string, heading: string): string {
  const sections = readFileSync(`docs/${page}.md`, 'utf8').split(/^## /m);
  return sections.find((text) => text.startsWith(`${heading}\n`)) ?? expect.fail(`docs/${page}.md has no section "${heading}"`);
}

/** Returns the cells of the body rows of a section's table; `position` counts its tables from 0. */
export function tableRows(page: string, heading: string, position = 0): readonly (readonly string[])[] {
  const table = section(page, heading).match(/^(?:\|.*\n)+/gm)?.[position] ?? '';
  const rows = table.trim().split('\n').slice(2);
  return rows.map((row) => row.split('|').slice(1, -1));
}

export function codeSpans(text = ''): readonly string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code);
}
