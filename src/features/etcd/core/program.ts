/** The code of an etcd machine. The page and each machine's worker load it when the first etcd cluster is opened. */
import type { Program } from '#node';
import { EtcdHost } from './host/host.ts';

export const PROGRAM: Required<Pick<Program, 'start'>> = {
  start: (surroundings) => {
    const { etcd } = surroundings.config;
    if (etcd === undefined) throw new Error('this machine runs no etcd');
    return new EtcdHost(surroundings, etcd);
  },
};
