/** Findings that a log line states directly, so that they need no inference. */
import { ALREADY_BOOTSTRAPPED } from '../read/values.ts';
import { written } from '../run.ts';
import { SECOND } from '../time.ts';
import { transferLinesOf } from '../transfers.ts';
import { type Diagnosis, fatalErrors, fromLines, listed } from './finding.ts';

export function endedWith(words: RegExp): Diagnosis {
  return (run) => {
    const lines = fatalErrors(run, words);
    return fromLines(lines, { reason: words.exec(lines[0]?.fact.reason ?? '')?.[0] });
  };
}

/** A member starts without entries that it has acknowledged: its directory is empty, or older than it was. */
export const memberDataLost: Diagnosis = (run) => {
  const finding = fromLines([...fatalErrors(run, ALREADY_BOOTSTRAPPED), ...written(run, 'out-of-range')]);
  return finding?.proof[0]?.type === 'fatal' ? { ...finding, detail: 'empty' } : finding;
};

export const noSpace: Diagnosis = (run) => fromLines(written(run, 'no-space'), { members: [] });

/** A stopping etcd waits about this long for its successor. */
const LONGEST_TRANSFER = 7 * SECOND;

export const leadershipTransferred: Diagnosis = (run) => {
  const [first] = transferLinesOf(run);
  if (first === undefined) return undefined;
  const { fact, from, to, cause } = first;
  const hasSucceeded = run.elections.some(({ winner, at }) => winner === to && at > fact.at - SECOND && at < fact.at + LONGEST_TRANSFER);
  const detail = cause === 'asked' ? undefined : cause === 'signal' && !hasSucceeded ? 'unfinished' : cause;
  return { from: fact.at, members: listed(from, to), detail, proof: [fact] };
};

export const followerNeedsSnapshot: Diagnosis = (run) => {
  const [restored] = written(run, 'restored');
  // Raft may log its commit index after advancing it, which hides the distance. Any positive count stands for a success.
  if (restored !== undefined) return fromLines([restored], { count: Math.max(1, restored.fact.index - restored.fact.commit) });
  const [transfer] = written(run, 'snapshot');
  return transfer && fromLines([transfer], transfer.fact.way === 'sent' ? { members: [] } : {});
};
