import { expect, test } from 'vitest';
import { startCommands } from './directory.ts';

test("exported members start on the ports of etcd's Procfile", () => {
  expect(startCommands([1, 2]).slice(1)).toEqual([
    'etcd --name n2 --data-dir n2 --initial-cluster n1=http://127.0.0.1:2380,n2=http://127.0.0.1:22380' +
      ' --listen-peer-urls http://127.0.0.1:22380 --initial-advertise-peer-urls http://127.0.0.1:22380' +
      ' --listen-client-urls http://127.0.0.1:22379 --advertise-client-urls http://127.0.0.1:22379 &',
    'ETCDCTL_API=3 etcdctl --endpoints http://127.0.0.1:2379 get --prefix ""',
  ]);
});
