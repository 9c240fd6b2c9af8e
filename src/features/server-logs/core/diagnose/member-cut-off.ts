/** A member was cut off from all others, or only from the leader, while the cluster kept its leader. */
import { written } from '../run.ts';
import { failedCampaigns } from './campaigns.ts';
import type { Diagnosis } from './finding.ts';
import { unheardMember } from './unheard-member.ts';

/** A host without a route to its name server has a fault of its own, whichever peer it was looking for. */
const withoutNetwork: Diagnosis = (run) => {
  const all = written(run, 'link-failed').filter(({ fact }) => fact.why === 'no-network');
  const member = all[0]?.member;
  const proof = all.flatMap((each) => (each.member === member ? each.fact : []));
  const from = proof[0]?.at ?? 0;
  return member && { from, onset: from, to: proof.at(-1)?.at, members: [member], count: 1, isLikely: true, proof };
};

export const linkCut: Diagnosis = (run, found) => failedCampaigns(run, found, true) ?? unheardMember(true)(run, found);

export const memberCutOff: Diagnosis = (run, found) =>
  failedCampaigns(run, found, false) ?? withoutNetwork(run, found) ?? unheardMember(false)(run, found);
