/** Determines which nodes can win the next election, and with whose votes. */
import type { EntryId, NodeId, Term } from '#raft';
import type { GivenLogs } from '#sim';
import { compareEntries, lastEntryOf, logOf, nodeIdsOf, quorumOf, termLogsOf } from './model.ts';

/** `later-term` and `longer-log` are the two ways in which the voter's log is more up-to-date than the candidate's. */
export type VoteAnswer = 'grants' | 'down' | 'later-term' | 'longer-log';

export interface Candidacy {
  readonly node: NodeId;
  readonly down: boolean;
  readonly last: EntryId;
  readonly canWin: boolean;
  readonly quorum: number;
  /** The nodes that would vote for it, including itself. Empty if it is down. */
  readonly voters: readonly NodeId[];
  /** The answer that each node would give, in the order of the rows. */
  readonly answers: readonly VoteAnswer[];
}

/** One candidacy per node. Current terms and votes do not matter, because a candidate can time out until its term is the highest. */
export function candidaciesOf(logs: GivenLogs): readonly Candidacy[] {
  const termLogs = termLogsOf(logs);
  const quorum = quorumOf(logs.length);
  return logs.map(({ down }, at) => {
    const last = lastEntryOf(logOf(termLogs, at + 1));
    const answers = termLogs.map((log, voter) => (logs[voter]?.down ? 'down' : answerOf(lastEntryOf(log), last)));
    const voters = down ? [] : nodeIdsOf(logs).filter((voter) => answers[voter - 1] === 'grants');
    return { node: at + 1, down, last, canWin: voters.length >= quorum, quorum, voters, answers };
  });
}

export function electableOf(logs: GivenLogs): readonly NodeId[] {
  return candidaciesOf(logs).flatMap(({ node, canWin }) => (canWin ? [node] : []));
}

/**
 * The nodes that can win `term`, or have won it, given the terms and votes. A node campaigns only in a term above its own, and counts as
 * a candidate of its own term if it has voted for itself. A vote that was cast counts even if the voter is down now.
 */
export function electableInTermOf(logs: GivenLogs, term: Term): readonly NodeId[] {
  const leader = logs.findIndex((row) => row.leader !== undefined && row.term === term) + 1;
  if (leader > 0) return [leader];
  // An entry of the term shows that it has been won, so no further vote elects anyone.
  const isDecided = termLogsOf(logs).some((log) => log.includes(term));
  return candidaciesOf(logs).flatMap(({ node, down, answers, quorum }) => {
    const votesFor = (row: GivenLogs[number], at: number): boolean => {
      if (row.term === term && row.vote !== 0) return row.vote === node;
      return !isDecided && answers[at] === 'grants' && (row.term < term || (row.term === term && at + 1 !== node));
    };
    const own = logs[node - 1];
    return !down && own !== undefined && votesFor(own, node - 1) && logs.filter(votesFor).length >= quorum ? [node] : [];
  });
}

function answerOf(voter: EntryId, candidate: EntryId): VoteAnswer {
  if (compareEntries(voter, candidate) <= 0) return 'grants';
  return voter.term > candidate.term ? 'later-term' : 'longer-log';
}
