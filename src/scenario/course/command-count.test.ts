import { expect, test } from 'vitest';
import { commandCount } from './command-count.ts';

test.each([
  ['etcdctl get order --consistency=s', 0],
  ['ETCDCTL_API=3 etcdctl --endpoints n1:2379 -w=table member list 2>&1 | grep "a; b"', 0],
  ['etcdutl snapshot status backup.db && cp -r n1.etcd n1.copy', 0],
  ['curl -s localhost:2379/health; etcd --help', 0],
  ['etcd --force-new-cluster', 1],
  ['etcd', 1],
  ['ls && rm -r n1.etcd', 1],
  ['echo "$(etcdctl del a)"', 1],
  ['etcdctl watch a -- etcdctl put b 1', 1],
  ['etcdctl put get 1', 1],
  ['curl localhost:2379/v3/kv/put -d "{}"', 1],
])('%s counts %i', (line, count) => {
  expect(commandCount([{ after: 0, command: { type: 'run', node: 1, line } }])).toBe(count);
});
