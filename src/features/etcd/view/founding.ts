/** How a cluster of etcd comes to be, as commands, and what its size is good for. */
import { urlOf } from '../core/index.ts';

/** Sizes that are compared. etcd's own advice ends at seven. */
const LARGEST = 9;

export interface Size {
  readonly members: number;
  readonly majority: number;
  /** So many can fail, and the others go on. */
  readonly spare: number;
  /** One fewer survive as many failures. */
  readonly isEven: boolean;
}

export const SIZES: readonly Size[] = Array.from({ length: LARGEST }, (_, i) => {
  const members = i + 1;
  const majority = Math.floor(members / 2) + 1;
  return { members, majority, spare: members - majority, isEven: members % 2 === 0 };
});

const peer = (node: number) => urlOf(node, 'peer');
const list = (members: number) => Array.from({ length: members }, (_, i) => `n${i + 1}=${peer(i + 1)}`).join(',');
const start = (node: number, how: string) => `etcd --name n${node} --initial-advertise-peer-urls ${peer(node)} ${how}`;

/** What is typed for each way, on the first member or for the one that joins; the addresses are those of the lab. */
export function foundingCommands(members: number): Readonly<Record<'list' | 'discovery' | 'join', readonly string[]>> {
  const next = members + 1;
  return {
    list: [start(1, `--initial-cluster ${list(members)} --initial-cluster-state new`)],
    discovery: [
      `etcdctl --endpoints ${urlOf(next, 'client')} put /_etcd/registry/TOKEN/_config/size ${members}`,
      start(1, `--discovery-endpoints ${urlOf(next, 'client')} --discovery-token TOKEN`),
    ],
    join: [
      `etcdctl member add n${next} --peer-urls=${peer(next)}`,
      start(next, `--initial-cluster ${list(next)} --initial-cluster-state existing`),
    ],
  };
}
