import { expect, test } from 'vitest';
import { presetScenario, runScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { narrate } from '#testkit/view/step/clauses';
import { EN } from '#view/text';
import { commandName } from './client-way.ts';
import { addressOf, clientWay, extendEtcdHistory } from './index.ts';

/** Events until the preset's last command has ended, and until the same one, typed once more, has its answer. */
const ENDED = 150;
const AFTERWARDS = 15;

/** The preset, and its last write again while its first endpoint is down. */
function played() {
  const { acts, ...rest } = presetScenario('etcd-endpoints', undefined, WITH_PROGRAMS) as Scenario;
  const again = acts.findLast(({ command }) => command.type === 'run') ?? expect.unreachable();
  const after = (acts.at(-1)?.after ?? 0) + ENDED;
  return runScenario({ ...rest, acts: [...acts, { ...again, after }] }, after + AFTERWARDS, WITH_PROGRAMS);
}

test('a client goes from endpoint to endpoint: reads are repeated, writes are not, and who is not connected is passed over', () => {
  const { frames, last } = played();
  const frameAt = (number: number) => frames[number] as Frame;
  const { told } = extendEtcdHistory(undefined, frameAt, last.number);
  const ways = frames.map((frame) =>
    clientWay(told, frame, frameAt)
      .map(({ node, number, state }) => `${number}. ${node} ${state}`)
      .join(', '),
  );
  expect(ways.filter((way, i) => way !== ways[i - 1])).toEqual([
    ...['', '1. 1 asked', '1. 1 answered'],
    ...['1. 1 asked', '1. 1 silent', '1. 1 silent, 2. 2 asked', '1. 1 silent, 2. 2 answered', ''],
    ...['1. 1 asked', '1. 1 silent', ''],
    ...['1. 1 unreachable, 2. 2 asked', '1. 1 unreachable, 2. 2 answered'],
  ]);
});

test('why a client repeats a call, or does not, is told with the event', () => {
  const { frames } = played();
  const tried = frames.filter(({ facts }) => facts.some(({ type }) => type === 'EndpointTried'));
  const told = tried.map((frame) => narrate(frame, frames[frame.number - 1], EN).what);
  expect(told).toContain('Node 1 did not respond. The client sends its range to the next endpoint: a read is safe to retry.');
  expect(told).toContain('Node 1 did not respond. The client does not retry its put: it may have been applied.');
  expect(told).toContain('The client cannot connect to node 1 and tries its next endpoint.');
});

test('gRPC and HTTP come to the same port of a member; members have another one', () => {
  const asked = (line: string) => {
    const { node, port, speaks } = addressOf(line, 2) ?? {};
    return `${node} ${port} ${speaks}`;
  };
  expect(asked('etcdctl put a 1')).toBe('2 2379 gRPC');
  expect(asked('ETCDCTL_API=3 etcdctl --endpoints=n3:2379 get a')).toBe('3 2379 gRPC');
  expect(asked('curl -s http://localhost:2379/health')).toBe('2 2379 HTTP');
  expect(asked('curl n1:2380/members | jq .')).toBe('1 2380 HTTP');
  expect(asked('etcdctl member add n4 --peer-urls=http://n4:2380')).toBe('2 2379 gRPC');
  expect(addressOf('echo 1', 2)).toBeUndefined();
});

test('the way of a client with one endpoint is seen while it runs and a little longer', () => {
  const { acts, ...rest } = presetScenario('etcd-put', undefined, WITH_PROGRAMS) as Scenario;
  const { frames, last } = runScenario({ ...rest, acts }, (acts.at(-1)?.after ?? 0) + ENDED, WITH_PROGRAMS);
  const frameAt = (number: number) => frames[number] as Frame;
  const { told } = extendEtcdHistory(undefined, frameAt, last.number);
  const states = frames.map((frame) => clientWay(told, frame, frameAt)[0]?.state ?? '');
  expect(states.filter((state, i) => state !== states[i - 1]).slice(0, 3)).toEqual(['', 'asked', 'answered']);
  // Long after the last command nobody is on the way any more.
  expect(states.at(-1)).toBe('');
});

test.each([
  ['etcdctl compact 6', 'compact'],
  ['etcdctl -w table --endpoints n1:2379 endpoint status', 'endpoint'],
  ['etcdctl put get 1', 'put'],
  ['etcdctl put a 1 && etcdctl put b 2', 'put'],
  ['etcdctl put a 1 && etcdctl snapshot save backup.db', 'etcdctl'],
  ['curl -L http://n1:2379/health', 'curl'],
])('the client of “%s” is named %s', (line, name) => {
  expect(commandName(line)).toBe(name);
});

test.each([
  ['etcdctl put b 2', []],
  ['etcdctl --endpoints=n1:2379,n2:2379 put b 2', [{ type: 'EndpointTried', node: 1, call: 'put', outcome: 'asked' }]],
])('the end of an earlier command does not answer %s', (line, tries) => {
  const told = [
    { type: 'JobStarted', job: 1, line: 'etcdctl put a 1' },
    { type: 'JobStarted', job: 2, line },
    ...tries,
    { type: 'JobEnded', job: 1, exit: 0 },
    { type: 'JobEnded', job: 2, exit: 0 },
  ].map((fact, frame) => ({ fact, frame, node: 1 }));
  const frameAt = (number) => ({ number, time: number, nodes: [{}, {}] });
  const states = told.slice(-2).map(({ frame }) => clientWay(told, frameAt(frame), frameAt)[0].state);
  expect(states).toEqual(['asked', 'answered']);
});
