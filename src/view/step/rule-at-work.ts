/** The sentence under a headline of playback that states the rule at work. It stays the same throughout an election or a write. */
import { entryAt, type Frame, followsRaft, type Happening, type Moment, type MomentType, nodeOf } from '#sim';
import { groupsOf } from '../network/partition.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { hasNewerTerm } from './elections/newer-term.ts';
import type { NarratedRun } from './run.ts';

const OF_ELECTIONS: ReadonlySet<MomentType> = new Set<MomentType>(['candidate', 'vote', 'refusal', 'split-vote', 'win']);
const OF_WRITES: ReadonlySet<MomentType> = new Set<MomentType>(['write', 'store', 'commit', 'term-commit']);

/** Returns undefined unless the sentence is true of this run, which must follow Raft's rules. */
export function ruleAtWork(run: NarratedRun, moment: Moment, text: Catalogue): string | undefined {
  const setup = run.setup();
  if (!followsRaft(setup) || setup.logs !== undefined) return undefined;
  const frame = run.frame(moment.frame);
  if (moment.type === 'crash') return leavesNoLeader(moment, frame) ? text.story.rule.timers : undefined;
  if (moment.type === 'partition') return groupsOf(frame.nodes.length, frame.links).length > 1 ? text.story.rule.partition : undefined;
  if (moment.type === 'step-down') return hasNewerTerm(run, moment.parts[0] as Happening) ? text.story.rule.newerTerm : undefined;
  if (moment.type === 'mismatch') return text.story.rule.consistency;
  if (moment.type === 'repair') return text.story.rule.conflict;
  return majorityRule(run, moment, text);
}

/** True if a leader has crashed, no other node leads, and some follower's timer is running. */
function leavesNoLeader({ parts }: Moment, { nodes }: Frame): boolean {
  const running = nodes.filter(({ health, paused }) => health === 'up' && !paused);
  const hasTimer = running.some(({ state, promotable }) => state === 'StateFollower' && promotable);
  return parts.some(({ other }) => other > 0) && hasTimer && running.every(({ state }) => state !== 'StateLeader');
}

/** The sentences of an election and of a write need one set of several voters. */
function majorityRule(run: NarratedRun, moment: Moment, { story }: Catalogue): string | undefined {
  const [first] = moment.parts;
  const isElection = OF_ELECTIONS.has(moment.type);
  if (first === undefined || !(isElection || OF_WRITES.has(moment.type))) return undefined;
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
