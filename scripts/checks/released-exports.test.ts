/** Programs written against a release must still find every name that they import from the promised layers. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const RELEASED = read('released-exports.txt')
  .split(/\r?\n/)
  .map((line) => line.split(' '));

/** Types do not exist at run time, so their names are read from the source. The type check ensures that each one is declared. */
function exportedNames(source) {
  const code = source.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '');
  const listed = [...code.matchAll(/^export (?:type )?\{([^}]*)\}/gm)].flatMap(([, list]) => list.match(/\w+(?=\s*(?:,|$))/g));
  return [...listed, ...[...code.matchAll(/^export (?:type|interface) (\w+)/gm)].map(([, name]) => name)];
}

test.each(['raft', 'wal', 'node', 'sim', 'scenario', 'proof', 'session'])('%s keeps its released values and types', async (layer) => {
  const module = await import(`../../src/${layer}/index.ts`);
  const names = exportedNames(read(`../../src/${layer}/index.ts`));
  const released = RELEASED.filter(([owner]) => owner === layer);
  expect(released.length).toBeGreaterThan(10);
  const missing = released.filter(([, kind, name]) => (kind === 'value' ? module[name] === undefined : !names.includes(name)));
  expect(missing.map(([, , name]) => name)).toEqual([]);
});
