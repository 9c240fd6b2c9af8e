/** `npm run incidents -- FOLDER [KIND…]` stages incidents on a real etcd, repairs them, and saves the logs. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { Cluster, type Installation, type Member } from './cluster.ts';
import { KINDS } from './kinds.ts';
import type { Kind } from './steps.ts';

const USAGE = `usage: npm run incidents -- [--bin FOLDER] [--text] [--prefix WORD] FOLDER [KIND…]\nkinds: ${Object.keys(KINDS).join(' ')}`;
const AT_ONCE = 4;

async function record(kind: Kind, installation: Installation, folder: string): Promise<void> {
  const cluster = new Cluster(installation);
  try {
    const { about, repair } = await kind.stage(cluster);
    const lengths = cluster.all.map(({ log }) => log.lastIndexOf('\n') + 1);
    const namesOf = (members: readonly Member[]): string[] => members.map(({ name }) => name);
    const end = { running: namesOf(cluster.all.filter(({ isRunning }) => isRunning)), leaders: namesOf(await cluster.leaders()) };
    if (repair !== undefined) await repair().then(() => cluster.verify());
    const truth = { diagnosis: [kind.cause], about: namesOf(about), end };
    const outcome = repair === undefined ? '' : ' After the repair, every member accepted a write and had all acknowledged keys.';
    mkdirSync(folder, { recursive: true });
    if (repair !== undefined) mkdirSync(`${folder}.repair`, { recursive: true });
    for (const [i, { name, log }] of cluster.all.entries()) {
      const [before, after] = [log.slice(0, lengths[i] ?? 0), log.slice(lengths[i] ?? 0, log.lastIndexOf('\n') + 1)];
      if (before !== '') writeFileSync(join(folder, `${name}.log`), cluster.neutral(before));
      if (after !== '' && repair !== undefined) writeFileSync(join(`${folder}.repair`, `${name}.log`), cluster.neutral(after));
    }
    writeFileSync(join(folder, 'truth.md'), `${kind.story}${outcome}\n\n\`\`\`json\n${JSON.stringify(truth)}\n\`\`\`\n`);
  } catch (error) {
    throw new Error([error, ...cluster.all.map(({ name, log }) => `${name}: …${log.slice(-700)}`)].join('\n'));
  } finally {
    await cluster.close();
  }
}

const { values, positionals } = parseArgs({
  options: { bin: { type: 'string', default: '/usr/bin' }, text: { type: 'boolean', default: false }, prefix: { type: 'string' } },
  allowPositionals: true,
});
const [target, ...names] = positionals;
if (target === undefined || names.some((name) => !Object.hasOwn(KINDS, name))) {
  console.error(USAGE);
  process.exit(2);
}
const waiting = Object.entries(KINDS).filter(([name]) => names.length === 0 || names.includes(name));
await Promise.all(
  Array.from({ length: AT_ONCE }, async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [name, kind] = next;
      try {
        await record(kind, { folder: values.bin, isText: values.text }, join(target, `${values.prefix ?? ''}${name}`));
        console.log(`✓ ${name}`);
      } catch (error) {
        console.log(`✗ ${name}: ${error}`);
        process.exitCode = 1;
      }
    }
  }),
);
