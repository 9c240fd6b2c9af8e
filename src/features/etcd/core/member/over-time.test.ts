/** Clusters of members over time: who lags, who leads, and what that does to watches, leases and locks. */
import { expect, test } from 'vitest';
import type { Answer, Call, CallType } from '../api/calls.ts';
import { isError } from '../api/errors.ts';
import { WATCH } from '../client/client.ts';
import { startedLab, type TestLab } from '../conformance/lab.testkit.ts';
import type { Server } from '../server/server.ts';
import { PUT_REQUEST, RANGE_REQUEST } from '../wire/requests.ts';
import { make } from '../wire/schema.ts';

const SNAPSHOTS = { snapshotEvery: 20, catchUpEntries: 10 };

/** Starts a call; the result holds its answer once there is one. */
function begin<T extends CallType>(lab: TestLab, node: number, request: Call<T>): readonly Answer<T>[] {
  const server = lab.serverOf(node) ?? expect.unreachable();
  const answers: Answer<T>[] = [];
  server.tasks.start(
    (function* () {
      answers.push(yield* server.call(request));
    })(),
  );
  lab.wake(node);
  return answers;
}

function call<T extends CallType>(lab: TestLab, node: number, request: Call<T>): Exclude<Answer<T>, { code: unknown }> {
  const answers = begin(lab, node, request);
  lab.until(() => answers.length > 0);
  const [answer = expect.unreachable()] = answers;
  if (isError(answer)) throw new Error(answer.text);
  return answer as Exclude<Answer<T>, { code: unknown }>;
}

const put = (key: string, value: string, lease = 0n) => ({ type: 'put', request: make(PUT_REQUEST, { key, value, lease }) }) as const;
const get = (key: string) => ({ type: 'range', request: make(RANGE_REQUEST, { key }) }) as const;

const serversOf = (lab: TestLab) => [1, 2, 3].map((node) => lab.serverOf(node) as Server);

test('a member that was down too long gets the whole state; all have the same hash, and the same bytes in a snapshot', () => {
  const lab = startedLab(SNAPSHOTS);
  lab.crash(3);
  for (let i = 0; i < 60; i++) call(lab, 1, put(`k${i % 7}`, String(i)));
  lab.act({ type: 'restart', node: 3 });
  expect(lab.serverOf(3)?.replica.store.revision).toBeLessThan(61);
  lab.elapse(2_000);
  const [first, ...others] = serversOf(lab).map(({ replica }) => ({ hash: replica.store.hashKv(0), bytes: replica.encode() }));
  expect(first?.hash).toMatchObject({ revision: 61 });
  for (const other of others) expect(other).toEqual(first);
});

test('a watch on a member that gets a snapshot misses nothing and sees nothing twice', () => {
  const lab = startedLab(SNAPSHOTS);
  const seen: number[] = [];
  lab
    .serverOf(3)
    ?.openStream(({ events }) => seen.push(...events.map(({ kv }) => kv.modRevision)))
    .create({ ...WATCH, key: 'a' });
  const write = (count: number) => {
    for (let i = 0; i < count; i++) call(lab, 1, put('a', String(i)));
  };
  write(5);
  lab.act({ type: 'partition', groups: [[1, 2]] });
  write(60);
  expect(seen.length).toBeLessThan(10);
  lab.act({ type: 'heal-all' });
  lab.elapse(3_000);
  write(5);
  lab.elapse(1_000);
  expect(seen).toEqual(Array.from({ length: 70 }, (_, i) => i + 2));
});

test('a leader that is cut off confirms no lock, and after it heals there is one holder', () => {
  const lab = startedLab();
  call(lab, 1, { type: 'leaseGrant', request: { id: 7n, ttl: 60 } });
  call(lab, 1, { type: 'leaseGrant', request: { id: 8n, ttl: 60 } });
  lab.act({ type: 'partition', groups: [[2, 3]] });
  const lost = begin(lab, 1, { type: 'lock', request: { name: 'm', lease: 7n } });
  // Until then a follower forwards to the old leader, and learns nothing of what becomes of it.
  lab.elapse(3_000);
  expect(call(lab, 2, { type: 'lock', request: { name: 'm', lease: 8n } }).key).toBe('m/8');
  lab.until(() => lost.length > 0);
  expect(lost).toMatchObject([{ code: 'Unknown' }]);
  lab.act({ type: 'heal-all' });
  lab.elapse(2_000);
  expect(call(lab, 1, get('m/8')).count).toBe(1);
  expect(call(lab, 1, get('m/7')).count).toBe(0);
});

test('a lease outlives its leader, and is then gone everywhere with its keys', () => {
  const lab = startedLab();
  call(lab, 2, { type: 'leaseGrant', request: { id: 7n, ttl: 10 } });
  call(lab, 2, put('a', '1', 7n));
  lab.elapse(8_000);
  lab.crash(1);
  lab.elapse(6_000);
  // Ten seconds after its grant nobody has ended it: the new leader restarted the lease's countdown.
  expect(call(lab, 2, get('a')).count).toBe(1);
  lab.elapse(10_000);
  lab.act({ type: 'restart', node: 1 });
  lab.elapse(1_000);
  for (const { replica } of serversOf(lab)) expect([replica.leases.all(), replica.store.get('a')]).toEqual([[], undefined]);
});

test('a lease that is kept alive through a follower does not end', () => {
  const lab = startedLab();
  call(lab, 3, { type: 'leaseGrant', request: { id: 7n, ttl: 4 } });
  for (let i = 0; i < 5; i++) {
    lab.elapse(3_000);
    expect(call(lab, 3, { type: 'leaseKeepAlive', request: { id: 7n } }).ttl).toBe(4);
  }
  lab.elapse(6_000);
  expect(call(lab, 3, { type: 'leaseKeepAlive', request: { id: 7n } }).ttl).toBe(0);
});

test('a lock passes on when the lease of its holder ends', () => {
  const lab = startedLab();
  for (const [id, ttl] of [
    [7n, 5],
    [8n, 600],
  ] as const) {
    call(lab, 1, { type: 'leaseGrant', request: { id, ttl } });
  }
  expect(call(lab, 1, { type: 'lock', request: { name: 'm', lease: 7n } }).key).toBe('m/7');
  const before = lab.now;
  expect(call(lab, 2, { type: 'lock', request: { name: 'm', lease: 8n } }).key).toBe('m/8');
  expect(lab.now - before).toBeGreaterThan(4_000);
});
