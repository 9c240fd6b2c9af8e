/** Figures in the manual's sentences equal the constants that the code and the tests enforce. Tables have tests of their own. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { KEPT_FILES_LIMITS } from '#page/kept-files.ts';
import { BREAK_IDS } from '#raft';
import { LIMITS } from '#sim';
import { LOG_LIMITS } from '../../src/features/etcd/core/real/log.ts';
import { MAX_LOADED } from '../../src/features/etcd/core/real/partial-replica.ts';
import { MAX_BYTES } from '../../src/features/etcd/core/shell/budget.ts';
import { UNKILLED } from '../../src/proof/pinned.testkit.ts';
import { constantIn, matchesIn } from './tables.testkit.ts';

const count = (value: number): string => value.toLocaleString('en-US');
const mebibytes = (bytes: number): string => `${bytes / 2 ** 20} MiB`;
const constant = (path: string, name: string): string => count(constantIn(path, name));
const ofFeature = (path: string, name: string): string => constant(`src/features/${path}`, name);

/** Returns the budget, in kilobytes, that the end-to-end test enforces on the build. */
function budget(part: 'script' | 'worker'): string {
  const [bytes = ''] = matchesIn('e2e/hosting/download.spec.ts', new RegExp(`${part}\\)\\.toBeLessThanOrEqual\\(([\\d_]+)\\)`, 'g'));
  return `${Number(bytes.replaceAll('_', '')) / 1_000} kB`;
}

const [OLDEST_NODE] = matchesIn('package.json', /"node": ">=(.*)"/g);
const CAUGHT = BREAK_IDS.length - Object.keys(UNKILLED).length;

const PHRASES: Readonly<Record<string, readonly string[]>> = {
  'README.md': [
    `Node ${OLDEST_NODE} or newer`,
    `${LIMITS.machines} nodes, ${LIMITS.regions} regions and ${count(LIMITS.frames)} events`,
    `${CAUGHT} of ${BREAK_IDS.length} deliberately broken rules`,
  ],
  'docs/cli.md': [`${OLDEST_NODE} or newer`],
  'docs/contributing.md': [`${OLDEST_NODE} or newer`, `a folder ${constant('scripts/checks/fence.ts', 'MOST_FILES')} source files`],
  'docs/troubleshooting.md': [`${OLDEST_NODE} or newer`],
  'docs/performance.md': [`budget: ${budget('script')}`, `budget: ${budget('worker')}`],
  'docs/verification.md': [
    `${BREAK_IDS.length} variants each break one rule. Tests keep a violating run for ${CAUGHT}`,
    `${constant('tests/campaigns/campaign.testkit.ts', 'RUNS')} runs`,
    `${constant('src/session/beside/check-work.ts', 'PAGE_BUDGET')} search states per key in the page`,
    `${constant('src/proof/linearizability.ts', 'BUDGET')} in a campaign`,
    `compares ${constant('e2e/engines/engines.spec.ts', 'COMPARED')} scenarios`,
  ],
  'docs/interface.md': [
    `last ${KEPT_FILES_LIMITS.sets} sets of files are kept, up to ${mebibytes(KEPT_FILES_LIMITS.bytes)} each`,
    `after ${KEPT_FILES_LIMITS.age / 3_600_000} hours`,
  ],
  'docs/embedding.md': [
    `${constantIn('src/features/embed/ui/options.ts', 'least')} to ${constantIn('src/features/embed/ui/options.ts', 'most')} pixels`,
    `0 to ${LIMITS.frames}`,
    `more than ${ofFeature('embed/ui/talk.ts', 'REQUESTS')} in a second`,
  ],
  'docs/etcd.md': [
    `after ${ofFeature('etcd/core/shell/shell.ts', 'MOST_ROUNDS')} rounds`,
    `at most ${ofFeature('etcd/core/member/terminal.ts', 'MOST_JOBS')} commands at once`,
    `at most ${ofFeature('etcd/core/member/terminal.ts', 'MOST_PRINTED')} characters`,
    `${mebibytes(MAX_BYTES)} of data`,
    ...Object.values(LOG_LIMITS).map(({ bytes, entries }) => `${mebibytes(bytes)} or ${count(entries)} entries`),
    `${count(MAX_LOADED.keys)} of the database's keys, and ${mebibytes(MAX_LOADED.bytes)}`,
  ],
  'docs/server-logs.md': [
    `room for ${ofFeature('server-logs/core/complaints.ts', 'MAX_MESSAGES')} messages`,
    `the report for ${ofFeature('server-logs/core/unexplained.ts', 'MAX_ROWS')}`,
    `first ${ofFeature('server-logs/core/reader.ts', 'MAX_TRACED')} trace lines`,
    `up to ${ofFeature('server-logs/core/frames/frames.ts', 'MOST_FRAMES')} steps`,
  ],
};

test.each(Object.entries(PHRASES))('%s gives the figures of the code', (path, phrases) => {
  const text = readFileSync(path, 'utf8').replace(/\s+/g, ' ');
  expect(phrases.filter((phrase) => !text.includes(phrase))).toEqual([]);
});
