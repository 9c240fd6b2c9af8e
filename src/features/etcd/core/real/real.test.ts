/** Real etcd servers go on where the members of the lab stopped. */

import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { env } from 'node:process';
import { expect, onTestFinished, test } from 'vitest';
import { DEFAULT_SETUP, entriesOf, LocalRun, leaderOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { localUrl, realDirectory, startCommands } from './directory.ts';

const SETUP = { ...DEFAULT_SETUP, voters: 3, electionTick: 1_000, heartbeatTick: 100, preVote: true, checkQuorum: true, etcd: true };
const MEMBERS = [1, 2, 3];

const isInstalled = ['etcd', 'etcdctl'].every((program) => spawnSync(program, ['version']).error === undefined);
if (!isInstalled) console.warn('skipped: etcd and etcdctl are not installed on this machine');

/** What a command typed at the leader has printed. */
function typed(run: LocalRun, line: string): string {
  const node = leaderOf(run.head)?.id ?? 0;
  run.act({ type: 'run', node, line });
  const from = run.head.number;
  while (!run.head.facts.some(({ type }) => type === 'JobEnded')) run.step();
  return run.frames
    .slice(from)
    .flatMap(({ facts }) => facts.flatMap((fact) => (fact.type === 'Printed' ? fact.text : [])))
    .join('');
}

/** Asks the real one, until it answers. */
function etcdctl(member: number, ...args: readonly string[]): string {
  for (let left = 60; ; left -= 1) {
    const asked = spawnSync('etcdctl', ['--endpoints', localUrl(member, 'client'), '--command-timeout=5s', ...args], {
      env: { ...env, ETCDCTL_API: '3' },
      encoding: 'utf8',
    });
    if (asked.status === 0) return asked.stdout;
    if (left === 0) throw new Error(asked.stderr);
  }
}

test.skipIf(!isInstalled)(
  'three real members start from the directories of the lab, with the same keys, values and revisions',
  { timeout: 400_000 },
  () => {
    const run = new LocalRun(SETUP, 5, WITH_PROGRAMS);
    while (run.head.time < 3_000_000) run.step();
    for (const line of ['put a 1', 'put b 2', 'put a 3', 'del b', 'put c "{}"', 'lease grant 600']) typed(run, `etcdctl ${line}`);
    const all = ['get', '--prefix', '', '-w', 'json'] as const;
    const ours = JSON.parse(typed(run, `etcdctl get --prefix "" -w json`)) as { readonly kvs: unknown };
    // Everybody has heard how far the log is committed.
    const { commit } = leaderOf(run.head) ?? expect.unreachable();
    while (run.head.nodes.some((node) => node.commit < commit)) run.step();

    const folder = mkdtempSync(join(tmpdir(), 'real-etcd-'));
    for (const { id, log, ...state } of run.head.nodes) {
      for (const { path, bytes } of realDirectory(id, entriesOf(log), state) ?? expect.unreachable()) {
        const place = join(folder, `n${id}`, 'member', path);
        mkdirSync(dirname(place), { recursive: true });
        writeFileSync(place, bytes);
      }
    }
    const servers = startCommands(MEMBERS)
      .slice(0, MEMBERS.length)
      .map((line) => {
        const [program = '', ...args] = line.replace(/ &$/, '').split(' ');
        return spawn(program, args, { cwd: folder, stdio: 'ignore', env: { ...env, ETCD_UNSUPPORTED_ARCH: 'arm64' } });
      });
    onTestFinished(() => {
      for (const server of servers) server.kill('SIGKILL');
      rmSync(folder, { recursive: true, force: true });
    });

    for (const member of MEMBERS) expect((JSON.parse(etcdctl(member, ...all)) as typeof ours).kvs).toEqual(ours.kvs);
    expect(etcdctl(2, 'get', 'a', '--rev=2')).toBe('a\n1\n');
    expect(etcdctl(3, 'member', 'list')).toMatch(/^1, started, n1.*\n2, started, n2.*\n3, started, n3/);
    expect(etcdctl(3, 'put', 'd', 'on')).toBe('OK\n');
    expect(etcdctl(1, 'get', 'd')).toBe('d\non\n');
  },
);
