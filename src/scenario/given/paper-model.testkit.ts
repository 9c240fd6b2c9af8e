/** A brute-force model of Figure 2 for small clusters. It shares no code with the analyses that it checks. */
import type { GivenLogs } from '#sim';

type Log = readonly number[];

const isUpToDate = (candidate: Log, voter: Log): boolean =>
  (candidate.at(-1) ?? 0) > (voter.at(-1) ?? 0) || ((candidate.at(-1) ?? 0) === (voter.at(-1) ?? 0) && candidate.length >= voter.length);

/** AppendEntries with the leader's first `count` entries. */
function receive(log: Log, leader: Log, count: number): Log {
  const result = [...log];
  for (let at = 0; at < count; at++) {
    if (result[at] !== leader[at]) result.splice(at, result.length, leader[at] as number);
  }
  return result;
}

export const keyOf = (logs: readonly Log[]): string => logs.map((log) => log.join(' ') || '-').join(' / ');

/** All logs without falling terms. */
export function allLogs(maxTerm: number, maxLength: number): readonly Log[] {
  const logs: Log[] = [[]];
  for (const log of logs) {
    for (let term = log.at(-1) ?? 1; term <= maxTerm && log.length < maxLength; term++) logs.push([...log, term]);
  }
  return logs;
}

/** Every state after one term that `leader` leads. Nodes are interchangeable, so the logs of a state are sorted. */
function afterTerm(logs: readonly Log[], leader: number, term: number, maxAppended: number): readonly (readonly Log[])[] {
  return Array.from({ length: Math.max(0, maxAppended) + 1 }).flatMap((_, appended) => {
    const own = [...(logs[leader] ?? []), ...Array(appended).fill(term)];
    let states: (readonly Log[])[] = [[own]];
    for (const log of logs.filter((_, node) => node !== leader)) {
      const outcomes = new Map(
        Array.from({ length: own.length + 1 }, (_, count) => receive(log, own, count)).map((each) => [each.join(), each]),
      );
      states = states.flatMap((state) => [...outcomes.values()].map((outcome) => [...state, outcome]));
    }
    return states.map((state) => state.toSorted());
  });
}

/** The running nodes that a majority of `members` would vote for, one for each distinct log. */
function winners(logs: readonly Log[], members: number): readonly number[] {
  const wins = (log: Log, node: number): boolean =>
    logs.filter((voter) => isUpToDate(log, voter)).length * 2 > members && logs.findIndex((other) => other.join() === log.join()) === node;
  return logs.flatMap((log, node) => (wins(log, node) ? [node] : []));
}

/** The keys of all sorted states that can occur up to `maxTerm`. */
export function reachableLogs(nodes: number, maxTerm: number, maxLength: number): ReadonlySet<string> {
  const start = Array.from({ length: nodes }, (): Log => []);
  const states = new Map<string, readonly Log[]>([[keyOf(start), start]]);
  for (let term = 1; term <= maxTerm; term++) {
    for (const logs of [...states.values()]) {
      for (const leader of winners(logs, nodes)) {
        for (const next of afterTerm(logs, leader, term, maxLength - (logs[leader]?.length ?? 0))) states.set(keyOf(next), next);
      }
    }
  }
  return new Set(states.keys());
}

/** The logs with which nodes can win within `elections` elections. Each leader appends at most one entry. */
export function futureLeaderLogs(given: GivenLogs, elections: number): readonly Log[] {
  const start = given.filter(({ down }) => !down).map(({ entries }) => entries.map(({ term }) => term));
  const first = Math.max(...given.map(({ term }) => term)) + 1;
  const states = new Map<string, readonly Log[]>([[keyOf(start), start]]);
  const leaders = new Map<string, Log>();
  for (let term = first; term < first + elections; term++) {
    for (const logs of [...states.values()]) {
      for (const leader of winners(logs, given.length)) {
        leaders.set(keyOf([logs[leader] ?? []]), logs[leader] ?? []);
        if (term < first + elections - 1) for (const next of afterTerm(logs, leader, term, 1)) states.set(keyOf(next), next);
      }
    }
  }
  return [...leaders.values()];
}

export interface Server {
  readonly log: Log;
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
  readonly role: 'follower' | 'candidate' | 'leader';
}

/**
 * Every state of three servers with terms, votes and commit indexes, one message at a time. With `losesEntries`, a leader may also lose entries of its own
 * term when it stops leading, if it has not counted itself for them (thesis 10.2.1).
 */
export function reachableServers(maxTerm: number, maxLength: number, losesEntries = true): readonly (readonly Server[])[] {
  type Node = Server;
  const start: Node = { log: [], term: 0, vote: 0, commit: 0, role: 'follower' };
  const states = new Map<string, readonly Node[]>([['', [start, start, start]]]);
  for (const nodes of states.values()) {
    const put = (at: number, change: Partial<Node>): void => {
      const next = nodes.with(at, { ...(nodes[at] as Node), ...change });
      const key = next.map(({ log, term, vote, commit, role }) => `${log} ${term}${vote}${commit}${role[0]}`).join();
      if (!states.has(key)) states.set(key, next);
    };
    for (const [at, node] of nodes.entries()) {
      const { log, term, role, commit } = node;
      if (term < maxTerm) put(at, { term: term + 1, vote: at + 1, role: 'candidate' });
      if (commit > 0 && role === 'follower') put(at, { commit: 0 });
      if (role === 'leader' && log.length < maxLength) put(at, { log: [...log, term] });
      for (let length = commit; role === 'leader' && length <= log.length; length++) {
        if (length === log.length || (losesEntries && log[length] === term)) put(at, { log: log.slice(0, length), role: 'follower' });
      }
      for (const [to, other] of nodes.entries()) {
        if (to === at || other.term > term || role === 'follower') continue;
        if (other.term < term) put(to, { term, vote: 0, role: 'follower' });
        else if (role === 'candidate' && other.vote === at + 1) put(at, { role: 'leader' });
        else if (role === 'candidate' && other.vote === 0 && isUpToDate(log, other.log)) put(to, { vote: at + 1 });
        for (let count = 0; role === 'leader' && other.term === term && count <= log.length; count++) {
          put(to, { log: receive(other.log, log, count), commit: Math.max(other.commit, Math.min(commit, count)), role: 'follower' });
          if (count > commit && log[count - 1] === term && other.log[count - 1] === term) put(at, { commit: count });
        }
      }
    }
  }
  return [...states.values()];
}
