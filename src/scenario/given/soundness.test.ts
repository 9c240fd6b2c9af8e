/** The analyses against a brute-force model of the paper. `GIVEN_SCALE=30` runs larger samples. */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import type { GivenLogs } from '#sim';
import { fateOf, verdictsOf } from './fate.ts';
import { shapeFlawsOf } from './flaws.ts';
import { hasEntry, playRound, type Round, type TermLog, termLogsOf } from './model.ts';
import { allLogs, futureLeaderLogs, keyOf, reachableLogs, reachableServers, type Server } from './paper-model.testkit.ts';
import { possibilityOf } from './possible.ts';
import { logsOfTerms, printLogs, rowOf, withStatedTerms } from './rows.ts';
import { branchingLogs } from './states.testkit.ts';

const SCALE = Number(process.env.GIVEN_SCALE ?? 1);

/** Every choice of `nodes` logs that obey Log Matching, in one order. */
function statesOf(logs: readonly TermLog[], nodes: number, chosen: readonly TermLog[] = []): readonly (readonly TermLog[])[] {
  if (shapeFlawsOf(logsOfTerms(chosen)).length > 0) return [];
  return chosen.length === nodes ? [chosen] : logs.flatMap((log, at) => statesOf(logs.slice(at), nodes, [...chosen, log]));
}

test.each(
  SCALE > 1
    ? [
        [3, 6, 3],
        [3, 4, 4],
        [4, 4, 2],
        [5, 4, 2],
      ]
    : [[3, 4, 2]],
)(
  'all logs of %i nodes, up to term %i and %i entries, are possible exactly if the model reaches them',
  (nodes, term, length) => {
    const reachable = reachableLogs(nodes, term, length + 1);
    const wrong = statesOf(allLogs(term, length), nodes).filter((state) => {
      const { verdict } = possibilityOf(withStatedTerms(logsOfTerms(state).map((row) => ({ ...row, term }))));
      return verdict !== (reachable.has(keyOf(state.toSorted())) ? 'possible' : 'impossible');
    });
    expect(wrong.map(keyOf)).toEqual([]);
  },
  600_000,
);

test.each(
  SCALE > 1
    ? [
        [3, 4, 3],
        [4, 3, 2],
        [5, 3, 2],
      ]
    : [[3, 3, 2]],
)(
  'without terms, all logs of %i nodes, up to term %i and %i entries, are possible exactly if the model reaches them in three more terms',
  (nodes, term, length) => {
    const reachable = reachableLogs(nodes, term + 3, length + 1);
    const wrong = statesOf(allLogs(term, length), nodes).filter(
      (state) => possibilityOf(logsOfTerms(state)).verdict !== (reachable.has(keyOf(state.toSorted())) ? 'possible' : 'impossible'),
    );
    expect(wrong.map(keyOf)).toEqual([]);
  },
  600_000,
);

function rowsOf(servers: readonly Server[], marksLeaders: boolean): GivenLogs {
  const leader = { nextIndex: {}, matchIndex: {} };
  return withStatedTerms(
    servers.map(({ log, role, ...state }) =>
      rowOf({ ...state, entries: log.map((term) => ({ term })), ...(marksLeaders && role === 'leader' && { leader }) }),
    ),
  );
}

test('on the paper’s algorithm, rows with terms and leaders are possible exactly if the model reaches them', () => {
  const term = SCALE > 1 ? 3 : 2;
  const bare = (server: Server): Server => ({ ...server, vote: 0, commit: 0 });
  const textOf = (servers: readonly Server[]): string => printLogs(rowsOf(servers.map(bare), true)).join(' / ');
  const reached = reachableServers(term, 1, false);
  const reachable = new Set(reached.map(textOf));
  const servers = allLogs(term, 1).flatMap((log) =>
    Array.from({ length: term }, (_, at) => at + 1).flatMap((own) =>
      (['follower', 'leader'] as const).map((role) => ({ log, term: own, role, vote: 0, commit: 0 })),
    ),
  );
  const states = servers.flatMap((a, i) => servers.slice(i).flatMap((b, j) => servers.slice(i + j).map((c) => [a, b, c])));
  const verdictOf = (state: readonly Server[]) => possibilityOf(rowsOf(state, true), undefined, 'paper').verdict;
  expect(states.filter((state) => verdictOf(state) !== (reachable.has(textOf(state)) ? 'possible' : 'impossible')).map(textOf)).toEqual([]);
  expect(reached.filter((state, at) => at % 7 === 0 && verdictOf(state) !== 'possible').map(textOf)).toEqual([]);
}, 600_000);

test('every state that the model reaches with terms, votes and commit indexes is possible', () => {
  const states = reachableServers(SCALE > 1 ? 3 : 2, 1).map((servers) => rowsOf(servers, false));
  const distinct = new Map(states.map((logs) => [printLogs(logs).join(' / '), logs]));
  expect(distinct.size).toBeGreaterThan(2_000);
  expect([...distinct].flatMap(([text, logs]) => (possibilityOf(logs).verdict === 'possible' ? [] : [text])).slice(0, 10)).toEqual([]);
}, 600_000);

test('three nodes with up to six entries always get an answer', () => {
  const random = new Random(3);
  const unanswered = Array.from({ length: 200 * SCALE }, () => {
    const logs = branchingLogs(random, 3, 3 + random.below(10), 6);
    const extra = random.below(4);
    const detailed = (row: GivenLogs[number]) => ({
      ...row,
      term: row.term + random.below(extra + 1),
      vote: random.below(4),
      commit: random.below(2) * random.below(row.entries.length + 1),
    });
    return logs.map((row) => (extra > 0 && random.below(3) === 0 ? detailed(row) : { ...row, term: row.term + extra }));
  }).filter((logs) => possibilityOf(logs).verdict === 'unknown');
  expect(unanswered.map((logs) => printLogs(logs).join(' / '))).toEqual([]);
}, 600_000);

function leaderLogAfter(logs: GivenLogs, rounds: readonly Round[]): TermLog | undefined {
  const isDown = (node: number): boolean => logs[node - 1]?.down === true;
  if (rounds.some(({ voters, appends }) => voters.some(isDown) || appends.some(({ node }) => isDown(node)))) return undefined;
  const after = rounds.reduce<readonly TermLog[] | undefined>((state, round) => state && playRound(state, round), termLogsOf(logs));
  return after?.[(rounds.at(-1)?.leader ?? 0) - 1];
}

test('no leader of the next elections lacks a safe entry or has a lost one', () => {
  const random = new Random(1);
  const wrong: string[] = [];
  for (let sample = 0; sample < 12 * SCALE; sample++) {
    const nodes = 3 + random.below(3);
    const logs = branchingLogs(random, nodes, 6, 3).map((row, at) => ({ ...row, down: nodes === 5 && at === 0 && sample % 4 > 0 }));
    const leaders = futureLeaderLogs(logs, logs.filter(({ down }) => !down).length === 5 || SCALE === 1 ? 3 : 4);
    for (const [row, verdicts] of verdictsOf(logs).entries()) {
      for (const [at, verdict] of verdicts.entries()) {
        const holders = leaders.filter((log) => log[at] === logs[row]?.entries[at]?.term).length;
        if ((verdict === 'safe' && holders < leaders.length) || (verdict === 'lost' && holders > 0))
          wrong.push(printLogs(logs).join(' / '));
      }
    }
  }
  expect(wrong).toEqual([]);
}, 600_000);

test('every open entry has elections that keep it and elections that overwrite it, in clusters of up to nine nodes', () => {
  const random = new Random(2);
  const lengths = new Set<number>();
  for (let sample = 0; sample < 150 * SCALE; sample++) {
    const logs = branchingLogs(random, 3 + random.below(7), 12, 6).map((row) => ({ ...row, down: random.below(6) === 0 }));
    for (const [row, verdicts] of verdictsOf(logs).entries()) {
      const fate = fateOf(logs, row + 1, verdicts.length);
      expect(fate.verdict).toBe(verdicts.at(-1) ?? 'unknown');
      if (fate.verdict !== 'open') continue;
      const ends = [fate.kept ?? [], fate.overwritten ?? []].map((rounds) => leaderLogAfter(logs, rounds));
      expect(ends.map((log) => log && hasEntry(log, fate.entry))).toEqual([true, false]);
      lengths.add(Math.max(fate.kept?.length ?? 0, fate.overwritten?.length ?? 0));
    }
  }
  expect(Math.max(...lengths)).toBeGreaterThanOrEqual(4);
}, 600_000);
