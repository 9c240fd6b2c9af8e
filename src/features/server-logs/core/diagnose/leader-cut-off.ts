/** The leader had no answer from a majority, though a majority was alive. */
import { between } from '../lists.ts';
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { MINUTE, type Micros } from '../time.ts';
import {
  type Diagnosed,
  type Diagnosis,
  endedPeers,
  endOfLeader,
  type Finding,
  hasLogAt,
  isAlive,
  isLossExplained,
  leaderAt,
  linkTroubles,
  listed,
  nextVoteRequest,
  silenceBefore,
  stoodStill,
  votersAt,
} from './finding.ts';

export const leaderCutOff: Diagnosis = (run, earlier) => {
  const cuts = written(run, 'network').filter(({ fact }) => !fact.connected && run.leaderPeriods.some((period) => period.fact === fact));
  const found = [...written(run, 'no-quorum'), ...cuts].flatMap(({ member, fact }) => {
    if (member === undefined || fact.at < run.settledAt) return [];
    const voters = votersAt(run, fact.at);
    const answering = voters.filter((voter) => isAlive(run, voter, fact.at) && !stoodStill(run, voter, fact.at));
    if (2 * answering.length <= voters.length) return [];
    // The others may have elected a new one before it noticed.
    const own = run.elections.findLast(({ at, winner }) => winner === member && at <= fact.at);
    const next = run.elections.find(({ at, winner }) => winner !== member && at > (own?.at ?? fact.at));
    const timeout = run.electionTimeout;
    const troubles = linkTroubles(run, member, fact.at - 3 * timeout, next?.at ?? fact.at + MINUTE);
    const refusing = endedPeers(run, member, fact.at, next?.at ?? fact.at + MINUTE);
    // A host that refuses a connection is reachable, and its process is not running.
    if (2 * answering.filter((voter) => !refusing.has(voter)).length <= voters.length) return [];
    // Only a majority that elects another leader meanwhile shows that it was running.
    const isReplaced = fact.type === 'network' || (next !== undefined && !next.votes.includes(member) && next.at < fact.at + 5 * timeout);
    const isWitnessed = (voter: Member) => hasLogAt(run, voter, fact.at) && next !== undefined && voter !== member;
    const others = isReplaced ? voters.filter((voter) => isWitnessed(voter) && wasLeftBehind(voter, fact.at, timeout)) : [];
    const timeouts = troubles.flatMap(({ fact: trouble }) => (trouble.why === 'silence' || trouble.why === 'unreachable' ? [trouble] : []));
    const proof = [fact, ...(next?.proof ?? timeouts)];
    const healed = member.facts.find((each) => each.at > fact.at && each.type === 'follows' && each.leader !== undefined)?.at;
    const span = healed === undefined ? undefined : healed - fact.at;
    // The leader steps down, and the others vote, only after an election timeout of silence.
    const noticed = next && isReplaced ? Math.min(fact.at, next.at) : fact.at;
    const onset = fact.type === 'no-quorum' ? silenceBefore(run, member, noticed) : undefined;
    const outage = next && isReplaced && onset !== undefined ? { from: onset, to: next.at } : undefined;
    const members = listed(member, next?.winner);
    return [{ from: fact.at, onset, to: next?.at, members, others, span, outage, isLikely: !isReplaced, proof }];
  });
  const all = [...found, ...knownByOthers(run, earlier)];
  const [first] = all;
  const leaderOnsets = all.flatMap(({ onset }) => onset ?? []);
  return (
    first && { ...first, leaderOnsets, count: Math.max(1, found.length), detail: first.proof[0]?.type === 'network' ? 'test' : undefined }
  );
};

/** Whether a member kept campaigning after the others had elected a new leader: it was on the old leader's side of the partition. */
function wasLeftBehind({ facts }: Member, at: Micros, timeout: Micros): boolean {
  const later = between(facts, at - 2 * timeout, at + 5 * timeout, (fact) => fact.at);
  return later.some(({ type }) => type === 'campaign') && !later.some((fact) => fact.type === 'follows' && fact.leader !== undefined);
}

/** Its log is missing. It asks for votes when it is back: so it had run without a majority, where one that stood still hears the new leader at once. */
function knownByOthers(run: ObservedRun, earlier: readonly Finding[]): readonly Diagnosed[] {
  return run.losses.flatMap((span) => {
    const { after: old, from, to } = span;
    const next = to === undefined ? undefined : leaderAt(run, to);
    if (to === undefined || next === undefined || next === old || old.files.length > 0 || endOfLeader(run, span) !== undefined) return [];
    const asked = isLossExplained(run, earlier, span) ? undefined : nextVoteRequest(run, old, to);
    const onset = silenceBefore(run, old, from);
    return asked === undefined || ![asked.at, asked.at - 3 * run.electionTimeout].some((at) => leaderAt(run, at) === next)
      ? []
      : [{ from, onset, to, members: [old, next], span: asked.at - from, isLikely: true, proof: [asked, ...span.proof] }];
  });
}
