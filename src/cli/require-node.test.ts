import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const OLD_NODE = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.11.0' })`;

test.each(['scripts/start.mjs', 'scripts/test.mjs', 'scripts/run.mjs', 'scripts/build/package.mjs', 'src/cli/bin.ts'])(
  'on an older Node, %s stops and names the version that it needs',
  (entry) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, ['--import', OLD_NODE, entry, '--help'], { encoding: 'utf8' });
    expect([status, stdout]).toEqual([1, '']);
    expect(stderr).toMatch(/^Flotilla needs Node 26 or newer, but this is Node 24\.11\.0\./);
  },
);
