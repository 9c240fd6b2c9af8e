/** The sentence under a headline of playback that states the rule at work. It stays the same throughout an election or a write. */
import { entryAt, followsRaft, type Moment, type MomentType, nodeOf } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import type { NarratedRun } from './run.ts';

const OF_ELECTIONS: ReadonlySet<MomentType> = new Set<MomentType>(['candidate', 'vote', 'refusal', 'split-vote', 'win']);
const OF_WRITES: ReadonlySet<MomentType> = new Set<MomentType>(['write', 'store', 'commit']);

/** Returns undefined unless the sentence is true of this run, which must follow Raft's rules and have one set of several voters. */
export function ruleAtWork(run: NarratedRun, moment: Moment, { story }: Catalogue): string | undefined {
  const [first] = moment.parts;
  const setup = run.setup();
  const isElection = OF_ELECTIONS.has(moment.type);
  if (first === undefined || !(isElection || OF_WRITES.has(moment.type)) || !followsRaft(setup) || setup.logs !== undefined)
    return undefined;
  const { nodes } = run.frame(first.frame);
  const own = nodeOf(nodes, first.node);
  const isVoter = moment.type === 'vote' || moment.type === 'refusal';
  const counter = isElection ? (isVoter ? nodeOf(nodes, first.other) : own) : nodeOf(nodes, own?.lead ?? 0);
  if (own === undefined || counter === undefined || counter.health !== 'up') return undefined;
  const { voters, votersOutgoing } = counter.conf;
  if (votersOutgoing.length > 0 || voters.length < 2) return undefined;
  const quorum = [(voters.length >> 1) + 1, voters.length, voters.length === nodes.length] as const;
  if (isElection) return story.rule.election(...quorum);
  // Counting copies commits only an entry of the leader's own term.
  const isOwnEntry = moment.type === 'write' || entryAt(own.log, first.index)?.term === counter.term;
  return counter.state === 'StateLeader' && isOwnEntry ? story.rule.commit(...quorum) : undefined;
}
