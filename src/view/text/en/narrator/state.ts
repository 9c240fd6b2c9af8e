/** English: the claims about what holds at the end of a range, and what would change it. */
import { capitalized as withCapital } from '#common';
import type { LinkFault } from '../../../faults/link-faults.ts';
import type { MachineState } from '../../../faults/node-faults.ts';
import type { NamedEntry, Rule, StateFacts, Statement } from '../../../narrator/claims/state.ts';
import type { Clauses, Names } from '../../../narrator/claims/wording.ts';
import type { Repair } from '../../../narrator/range/outcome.ts';
import type { FaultKind } from '../../../summary/facts.ts';
import { MOST_NAMED_LINKS } from '../../claim-parts.ts';
import { idRanges } from '../../id-ranges.ts';
import { refer } from '../../references.ts';
import { capitalized, list, verb } from '../free-play/phrases.ts';
import { sites } from '../free-play/sites.ts';
import { ref } from '../names.ts';
import { logEnd, some } from '../reasons.ts';
import { majority, share } from './majorities.ts';

const STATEMENTS: Readonly<Record<Statement, string>> = {
  'no-running-leader': 'No running node is the leader',
  'no-node-leads': 'No node leads',
  'majority-down': 'No leader: too few nodes are running',
  'majority-cut': 'No leader: no node reaches a majority',
  'not-started': 'The nodes have not yet loaded their configuration',
  joint: 'The membership change waits in joint consensus',
  'majority-gone': 'Since then, the majority has been lost',
  'between-leaders': 'No leader can commit until the next election is won',
  interrupted: 'The next command came before the outcome was certain',
  'no-election': 'No election can succeed',
  'no-vote-left': 'No other vote is in flight, so a node must time out again',
  'no-commit': 'It cannot commit a new write',
  'lacks-acknowledgements': 'The leader lacks the acknowledgements that would commit it',
  'leader-stays': 'It stays leader unless you intervene',
  'old-heartbeats-ignored': 'Without CheckQuorum or PreVote, etcd does not answer old heartbeats',
  'heartbeat-helps': 'To make progress, send and deliver more heartbeats',
  'write-commits': 'Replicating a new write will commit this entry too',
  'write-replaces': 'Replicating the next write will replace it',
  'write-confirms': 'The leader will find out when it commits a new write',
};

const RULES: Readonly<Record<Rule, string>> = {
  'one-vote': 'A node votes once per term, so a node must time out and start a new term',
  'better-log': 'A node with a more up-to-date log must start an election',
  'needs-timeout': 'An election starts only when a node times out',
  'awaits-timeout': 'A follower starts an election only if it hears nothing from the leader for a whole election timeout',
  'stale-until': 'A message from a new leader would make the old one step down',
  'own-term-only': 'A leader commits older entries only along with one from its own term',
  'joint-stays': 'Every decision needs both majorities, until a further change leaves the joint configuration',
  'replays-log': 'A restarted node loads its snapshot, and applies only the entries after it',
  'joins-by-change': 'A new node gets no entries and has no vote until a membership change adds it to the cluster',
  'commit-beyond-log': 'A node stops if the commit index that the leader sends it is beyond the end of its log',
  'sends-snapshot': 'A leader sends a snapshot when its log no longer has the entries that it needs to send',
};

const SERVICES = {
  serving: 'The leader can reach a majority',
  'no-leader': 'No leader can commit new writes',
  'no-majority': 'No majority is available',
};

const GOALS = { commit: 'To commit again', stepDown: 'To make the old leader step down', catchUp: 'To bring the followers up to date' };
const LAGS = { down: 'down and', paused: 'paused and', cut: 'cut off from the leader and', unsent: 'reachable, but' };

const LINK_FAULTS: Readonly<Record<LinkFault, string>> = {
  cut: 'Cut:',
  loss: 'Message loss on',
  drops: 'Some kinds of messages are dropped on',
  holds: 'Some kinds of messages are held on',
  hold: 'Messages are held on',
  delay: 'High latency on',
  duplicate: 'Duplicates on',
  reorder: 'Messages can be reordered on',
};

function faultText(fault: FaultKind, names: Names): string {
  if ('groups' in fault) return `Partition ${fault.groups.map((group) => idRanges(group).join(', ')).join(' | ')}`;
  if ('ways' in fault) {
    const links = names.links(fault.ways);
    return `${LINK_FAULTS[fault.type]} ${links.length > MOST_NAMED_LINKS ? `${links.length} links` : list(links) || 'every link'}`;
  }
  const { type, nodes } = fault;
  if (type === 'stopped') return `${some(nodes)} ${verb(nodes, 'has', 'have')} stopped`;
  const state = type === 'beyond-model' ? 'outside the fault model' : type === 'down' || type === 'paused' ? type : undefined;
  if (state !== undefined) return `${some(nodes)} ${verb(nodes, 'is', 'are')} ${state}`;
  return `${withCapital(names.fault(type as MachineState))} on ${some(nodes)}`;
}

function entryName({ index, write }: NamedEntry, names: Names, byIndex: typeof ref.entry = ref.Entry): string {
  const name = names.write(write);
  return name === undefined ? byIndex(index) : refer('entry', [index], name);
}

export function repairSteps({ restart, resume, heals }: Repair, heal: string): readonly string[] {
  return [restart.length > 0 && `restart ${some(restart)}`, resume.length > 0 && `resume ${some(resume)}`, heals && heal].filter(
    (step) => step !== false,
  );
}

export const STATE_EN: Clauses<StateFacts> = {
  statement: ({ statement }) => STATEMENTS[statement],
  rule: ({ rule }) => RULES[rule],

  'no-winner': ({ term, isSplit }) => `${isSplit ? 'The vote is split: no' : 'No'} candidate has won term ${term}`,
  votes: ({ nodes, votes, needed }) => {
    const most = Math.max(...votes);
    const each = `${most} ${most === 1 ? 'vote' : 'votes'} each`;
    const counts = votes.every((count) => count === most) ? each : votes.length > 4 ? `at most ${each}` : `${list(votes)} votes`;
    return `${some(nodes)} have ${counts}, and a majority is ${needed}`;
  },
  'not-won': ({ node, term }) => `${ref.Node(node)} has not won term ${term}`,
  'votes-received': ({ votes }) => `It has the votes of ${share(votes)}; ${majority(votes)}`,
  'cannot-win': ({ node }) => `${ref.Node(node)} cannot win with its log`,
  'logs-ahead': ({ node, last, ahead, unreached }) => {
    const others = `${capitalized(ahead)} ${verb(ahead, 'has a more up-to-date log', 'have more up-to-date logs')}`;
    return `${ref.Node(node)}’s log ${logEnd(last)}. ${others}${unreached.length === 0 ? '' : `, and ${ref.node(node)} cannot reach ${some(unreached)}`}`;
  },
  running: ({ running, downSites }) =>
    `${downSites ? `Without ${sites(downSites)}, the running nodes are` : 'Running:'} ${share(running)}; ${majority(running)}`,
  divided: ({ sides, voters, sideSites }) => {
    const [first, ...others] = sideSites?.map(sites) ?? [];
    if (others.length > 0)
      return `A partition separates ${first} from ${others.join(' and from ')}, and no side has a majority of running voters`;
    const groups = sides.length > 3 ? `${sides.length} groups` : list(sides.map((side) => `{${idRanges(side).join(', ')}}`));
    const cause = sides.length > 1 ? `A partition divides the running voters into ${groups}` : 'Faulty links keep the running voters apart';
    return `${cause}; ${majority(voters)}`;
  },

  healthy: ({ node, hasSteadyWrites }) =>
    `${ref.Node(node)} leads, and ${hasSteadyWrites ? 'commits the steady writes' : 'nothing is left to commit'}`,
  'leads-term': ({ node, term }) => `${ref.Node(node)} leads term ${term}`,
  stale: ({ node, term }) => `${ref.Node(node)} is a stale leader, still in term ${term}`,
  'later-term': ({ nodes }) => `${some(nodes)} ${verb(nodes, 'has', 'have')} a later term`,
  'can-commit': ({ node }) => `${ref.Node(node)} can commit`,
  alone: ({ node }) => `${ref.Node(node)} leads, but cannot replicate to a majority`,
  'removed-leader': ({ node }) => `${ref.Node(node)} was removed, but still acts as the leader`,
  unreached: ({ nodes }) => `The leader has no contact with ${some(nodes)}`,

  'entry-uncommitted': (entry, names) => `${entryName(entry, names)} is not committed`,
  'entry-on-majority': (entry, names) => `${entryName(entry, names)} is on a majority, but the leader has not committed it`,
  'commit-unknown': (entry, names) => `${ref.Node(entry.leader)} does not know yet that ${entryName(entry, names, ref.entry)} is committed`,
  'change-stuck': ({ index }) => `The membership change is stuck at ${ref.entry(index)}`,
  'entry-copies': ({ copies }) => `The entry is on ${share(copies)}; ${majority(copies)}`,
  'entry-term': ({ term, leaderTerm }) => `The entry is from term ${term}, and the leader is in term ${leaderTerm}`,
  'extra-entry': ({ nodes, index }) =>
    `${some(nodes)} ${verb(nodes, 'keeps', 'keep')} an ${refer('entry', [index], `entry at index ${index}`)} that the leader lacks`,
  'extra-stays': ({ index }) => `The entry is not committed, and stays until a leader sends another entry for index ${index}`,
  'followers-behind': ({ leader, nodes }) => `${ref.Node(leader)} leads, and ${some(nodes)} ${verb(nodes, 'is', 'are')} behind`,
  lag: ({ nodes, cause, lacksEntries, first, commit }) => {
    const lack = lacksEntries
      ? `${verb(nodes, 'lacks', 'lack')} the committed ${first < commit ? `entries ${first} to ${commit}` : ref.entry(commit)}`
      : `${verb(nodes, 'has', 'have')} not learned that ${ref.entry(commit)} is committed`;
    return cause === 'unknown' ? `${some(nodes)} ${lack}` : `${some(nodes)} ${verb(nodes, 'is', 'are')} ${LAGS[cause]} ${lack}`;
  },
  'committed-up-to': ({ index }) => ['No entry is committed', 'Entry 1 is committed'][index] ?? `Entries 1 to ${index} are committed`,

  service: ({ service }) => SERVICES[service],
  'serves-again': ({ node }) => `${ref.Node(node)} can reach a majority again`,

  violated: ({ properties, isExpected }, names) =>
    `Violated: ${list(properties.map(names.property))}${isExpected ? '. Raft does not promise that here' : ''}`,
  fault: ({ fault }, names) => faultText(fault, names),
  remedy: ({ repair, isManual, goal }) =>
    `${GOALS[goal]}, ${list([...repairSteps(repair, 'heal the network'), ...(isManual ? ['let time run'] : [])])}`,
  'remedy-discards': ({ request }, names) => `That discards ${names.request(request)}`,
};
