/** Two clusters talk to each other. A few such lines may come from a member that has just been removed. */
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { type Diagnosis, factsOf, linesOf } from './finding.ts';

const FEW = 20;

export const clusterIdMismatch: Diagnosis = (run) => {
  const facts = written(run, 'other-cluster').map(({ fact }) => fact);
  const { count, until } = linesOf(facts);
  const [first] = facts;
  const isRemoval = written(run, 'removed').length + written(run, 'removed-for-good').length > 0;
  if (first === undefined || (count <= FEW && isRemoval)) return undefined;
  return { from: first.at, to: until, members: oddOnes(run), count, isLikely: count <= FEW, proof: facts };
};

/** Whose list of members, or token, differs from what most were started with. */
function oddOnes({ members }: ObservedRun): readonly Member[] {
  const lists = members.all.flatMap((member) => {
    const start = factsOf(member, 'settings').find(({ settings }) => settings.cluster.size > 0);
    const pairs = [...(start?.settings.cluster ?? [])].map(([name, address]) => `${name}=${address}`);
    return pairs.length === 0 ? [] : [{ member, list: `${pairs.sort().join()} ${start?.settings.token}` }];
  });
  const count = (list: string) => lists.filter((each) => each.list === list).length;
  const most = Math.max(...lists.map(({ list }) => count(list)));
  return lists.filter(({ list }) => count(list) < most).map(({ member }) => member);
}
