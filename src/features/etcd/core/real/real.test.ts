/** Real etcd servers go on where the members of the lab stopped. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { DEFAULT_SETUP, entriesOf, LocalRun, leaderOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { realDirectory, startCommands } from './directory.ts';
import { RealMember, skipsRealEtcd } from './real-etcd.testkit.ts';

const SETUP = { ...DEFAULT_SETUP, voters: 3, electionTick: 1_000, heartbeatTick: 100, preVote: true, checkQuorum: true, etcd: true };
const MEMBERS = [1, 2, 3];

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

test.skipIf(skipsRealEtcd)(
  'three real members start from the directories of the lab, with the same keys, values and revisions',
  { timeout: 400_000 },
  async () => {
    const run = new LocalRun(SETUP, 5, WITH_PROGRAMS);
    while (run.head.time < 3_000_000) run.step();
    for (const line of ['put a 1', 'put b 2', 'put a 3', 'del b', 'put c "{}"', 'lease grant 600']) typed(run, `etcdctl ${line}`);
    const all = ['get', '--prefix', '', '-w', 'json'] as const;
    const ours = JSON.parse(typed(run, `etcdctl get --prefix "" -w json`)) as { readonly kvs: unknown };
    // Everybody has heard how far the log is committed.
    const { commit } = leaderOf(run.head) ?? expect.unreachable();
    while (run.head.nodes.some((node) => node.commit < commit)) run.step();

    const members = await Promise.all(MEMBERS.map((node) => RealMember.create(`n${node}`)));
    const urlOf = (node, port) => members[node - 1][`${port}Url`];
    const etcdctl = async (node, ...args) => (await members[node - 1].etcdctl(args)).stdout;
    for (const { id, log, ...state } of run.head.nodes) {
      for (const { path, bytes } of realDirectory(id, entriesOf(log), state, urlOf) ?? expect.unreachable()) {
        const place = join(members[id - 1].dataDir, 'member', path);
        mkdirSync(dirname(place), { recursive: true });
        writeFileSync(place, bytes);
      }
    }
    const printedFlags = startCommands(MEMBERS, urlOf).map((line) => line.split(' ').slice(1, -1));
    await Promise.all(members.map((member, place) => member.start(printedFlags[place], members)));

    for (const member of MEMBERS) expect((JSON.parse(await etcdctl(member, ...all)) as typeof ours).kvs).toEqual(ours.kvs);
    expect(await etcdctl(2, 'get', 'a', '--rev=2')).toBe('a\n1\n');
    expect(await etcdctl(3, 'member', 'list')).toMatch(/^1, started, n1.*\n2, started, n2.*\n3, started, n3/);
    expect(await etcdctl(3, 'put', 'd', 'on')).toBe('OK\n');
    expect(await etcdctl(1, 'get', 'd')).toBe('d\non\n');
  },
);
