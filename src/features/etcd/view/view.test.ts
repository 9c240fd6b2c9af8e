/** What the panel shows, on runs of real members. */

import { expect, test } from 'vitest';
import { type Command, DEFAULT_SETUP, type Frame, LocalRun, leaderOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import {
  bytesText,
  cellLabel,
  commandBlocks,
  type EtcdHistory,
  extendEtcdHistory,
  foldTable,
  leftOf,
  outputRuns,
  pastedCommand,
  readAt,
  storeScene,
  terminalAt,
  withoutPrompt,
} from './index.ts';

const SETUP = { ...DEFAULT_SETUP, voters: 3, electionTick: 1_000, heartbeatTick: 100, preVote: true, checkQuorum: true, etcd: true };

/** Command lines typed at the leader one after the other, each when the one before is done. */
function played(...lines: readonly string[]) {
  const run = new LocalRun(SETUP, 5, WITH_PROGRAMS);
  const until = (happens: (frame: Frame) => boolean) => {
    while (!happens(run.step() ?? expect.unreachable()));
  };
  while (leaderOf(run.head)?.server === undefined || run.head.time < 3_000_000) run.step();
  const node = leaderOf(run.head)?.id ?? 0;
  for (const line of lines) {
    run.act({ type: 'run', node, line } satisfies Command);
    until(({ facts }) => facts.some(({ type }) => type === 'JobEnded'));
  }
  const head = run.head;
  const history = extendEtcdHistory(undefined, (number) => run.frames[number] as Frame, head.number);
  const server = head.nodes[node - 1]?.server ?? expect.unreachable();
  return { run, node, head, history, server };
}

const writesOf = ({ clusters }: EtcdHistory) => clusters.get(1)?.writes ?? expect.unreachable();

test('the store is drawn with its lives, its tombstones and what a compaction has forgotten', () => {
  const { history, server } = played(
    'etcdctl put a 1',
    'etcdctl put b 1',
    'etcdctl put a 2',
    'etcdctl del b',
    'etcdctl put a 3',
    'etcdctl compact 4',
  );
  expect(server).toMatchObject({ revision: 6, compacted: 4 });
  const scene = storeScene(writesOf(history), server);
  expect(scene.columns.map(({ revision, isCompacted }) => `${revision}${isCompacted ? ' gone' : ''}`)).toEqual([
    ...['1 gone', '2 gone', '3 gone', '4', '5', '6'],
  ]);
  const drawn = scene.rows.map(
    ({ key, cells }) => `${key}: ${cells.map(({ kind, value, isGone }) => `${kind}${value}${isGone ? '!' : ''}`).join(' ')}`,
  );
  expect(drawn).toEqual(['a: none put1! alive put2 alive put3', 'b: none none put1 alive deleted none']);
  expect(readAt(writesOf(history), 4)).toEqual([
    ['a', '2'],
    ['b', '1'],
  ]);
  expect(readAt(writesOf(history), 6)).toEqual([['a', '3']]);
});

test('a terminal shows what had been typed and printed at that moment, and which commands go on', () => {
  const { run, node, head, history } = played('etcdctl put a 1', 'etcdctl get nothing --bad');
  const parts = terminalAt(history.told, node, head.number).parts.map(({ kind, text }) => `${kind} ${text.split('\n')[0]}`);
  expect(parts).toEqual([
    'command etcdctl put a 1',
    'output OK',
    'command etcdctl get nothing --bad',
    expect.stringMatching(/^(output|error) /),
    ...parts.slice(4),
  ]);
  expect(parts.at(-1)).toMatch(/^exit \d+$/);
  const first = history.told.find(({ fact }) => fact?.type === 'JobStarted')?.frame ?? 0;
  expect(terminalAt(history.told, node, first)).toMatchObject({ parts: [{ text: 'etcdctl put a 1' }], running: [1] });
  expect(terminalAt(history.told, node, first - 1).parts).toEqual([]);
  run.act({ type: 'run', node, line: 'etcdctl watch a' });
  const later = extendEtcdHistory(history, (number) => run.frames[number] as Frame, run.head.number);
  expect(terminalAt(later.told, node, run.head.number).running).toEqual([3]);
});

test('what grew with the run is the same as what is gathered at once', () => {
  const { run, head } = played('etcdctl put a 1', 'etcdctl put b 2');
  const at = (number: number) => run.frames[number] as Frame;
  const half = extendEtcdHistory(undefined, at, Math.floor(head.number / 2));
  const grown = extendEtcdHistory(half, at, head.number);
  const whole = extendEtcdHistory(undefined, at, head.number);
  expect(grown.told).toEqual(whole.told);
  expect(writesOf(grown)).toEqual(writesOf(whole));
  expect(writesOf(whole).length).toBe(2);
});

test('leases are told with their keys, and only the leader counts their time', () => {
  const { head, node, server } = played('id=$(etcdctl lease grant 60 | egrep -o "[0-9a-f]{16}"); etcdctl put a 1 --lease=$id');
  const [lease] = server.leases;
  expect(lease).toMatchObject({ ttl: 60, keys: ['a'] });
  expect(leftOf(lease?.end, server.clock, 0)).toBeGreaterThan(58_000);
  const other = head.nodes.find(({ id, server: told }) => id !== node && told !== undefined && told.leases.length > 0);
  expect(other?.server?.leases[0]?.end).toBeUndefined();
});

test('sizes and pasted lines', () => {
  expect([900, 24_576, 2_147_483_648, 1_500_000].map(bytesText)).toEqual(['900 B', '24 KiB', '2 GiB', '1.4 MiB']);
  expect(withoutPrompt('$ etcdctl put a 1\r\n# etcdctl get a\necho $ a')).toBe('etcdctl put a 1\n# etcdctl get a\necho $ a');
});

test('the table of endpoint status is kept apart from other output, and folds to the columns that differ', () => {
  const { node, head, history } = played('echo before; etcdctl endpoint status --cluster -w table; echo after');
  const [block] = commandBlocks(terminalAt(history.told, node, head.number).parts);
  const runs = outputRuns(block?.output.map(({ kind, text }) => (kind === 'note' ? '' : text)).join('') ?? '');
  expect(runs.map(({ text, isTable }) => (isTable ? text.split('\n').length : text))).toEqual(['before', 7, 'after\n']);
  const table = runs[1]?.text ?? '';
  const folded = foldTable(table) ?? expect.unreachable();
  const lines = folded.text.split('\n');
  expect(lines[1]?.split('|').map((cell) => cell.trim())).toEqual(['', 'ENDPOINT', 'ID', 'IS LEADER', '']);
  expect(folded.hidden).toBe(13);
  expect(new Set(lines.map(({ length }) => length)).size).toBe(1);
  expect(lines.filter((line) => line.includes('true'))).toEqual([expect.stringContaining(`n${node}:2379`)]);
  // Nothing is folded in a narrow table, in a table with one row, or where a value contains the separator.
  expect(foldTable(folded.text)).toBeUndefined();
  expect(foldTable(table.split('\n').toSpliced(4, 2).join('\n'))).toBeUndefined();
  expect(foldTable(table.replace('false', 'fa|se'))).toBeUndefined();
});

test('cells show short values whole', () => {
  expect(['', 'maintenance', 'a-rather-long-value', 'x'.repeat(8_000)].map(cellLabel)).toEqual(['""', 'maintenance', 'a-rather-lo…', '…']);
});

test('the command list of a pasted manifest becomes a command line that starts the member', () => {
  const list = '    - etcd\r\n    - --snapshot-count=10000 # default\n    # - --force-new-cluster\n    - "--cert-file=/my pki/a"\n';
  const command = "etcd \\\n  --snapshot-count=10000 \\\n  '--cert-file=/my pki/a'";
  const manifest = `kind: Pod\nspec:\n  containers:\n  - command:\n${list}    image: etcd:3.6\n    volumeMounts:\n    - mountPath: /a\n`;
  expect([list, `command:\n${list}`, manifest].map(pastedCommand)).toEqual([command, command, command]);
  const { node, head, history } = played(command);
  expect(
    terminalAt(history.told, node, head.number)
      .parts.map(({ text }) => text)
      .join(''),
  ).toContain('etcd: started');
  for (const other of ['cat <<EOF\n- etcd\nEOF', '- etcd\netcdctl get a']) expect(pastedCommand(other)).toBe(other);
});
