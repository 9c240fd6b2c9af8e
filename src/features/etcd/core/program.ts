/** What a machine of an etcd cluster runs above its core: fetched when the first such cluster is opened, by the page and by each machine's worker. */
import type { Program } from '#node';
import { EtcdMember } from './member/member.ts';

export const PROGRAM: Program = {
  start: (surroundings) => {
    const { etcd } = surroundings.config;
    if (etcd === undefined) throw new Error('this machine runs no etcd');
    return new EtcdMember(surroundings, etcd);
  },
};
