/** Finds the questions that a run can answer itself at a given frame. Each comes with the frame that answers it. */
import type { EntryId, NodeId, Term } from '#raft';
import { entryAt, type Frame, type FrameNumber, lastIdOf, leaderOf, type NodeView, regionFrame } from '#sim';
import type { QuestionWords } from './text/en.ts';

export type VoteOutcome = 'granted' | 'already-voted' | 'leader-known' | 'log-behind' | 'lower-term';
export type LogChange = 'unchanged' | 'appended' | 'overwritten';

export type Suggestion = { readonly answerFrame: FrameNumber } & (
  | { readonly type: 'winner'; readonly node: NodeId; readonly term: Term }
  | { readonly type: 'vote'; readonly node: NodeId; readonly candidate: NodeId; readonly term: Term; readonly outcome: VoteOutcome }
  /** `witness`: a node whose commit index covers the entry, if there is one. */
  | { readonly type: 'committed'; readonly node: NodeId; readonly entry: EntryId; readonly witness: NodeId | undefined }
  | { readonly type: 'log'; readonly node: NodeId; readonly last: EntryId; readonly change: LogChange }
);

export const LOG_CHANGES: readonly LogChange[] = ['unchanged', 'appended', 'overwritten'];

/** The most entries of one log that are offered. */
const ENTRIES_OFFERED = 4;

/** `run` begins at frame 0, and goes on after `now` without commands, which a student could not foresee. */
export function suggestionsAt(run: readonly Frame[], now: FrameNumber, region = 1): readonly Suggestion[] {
  const frames = run.map((frame) => regionFrame(frame, region));
  const [frame, future] = [frames[now], frames.slice(now + 1)];
  if (frame === undefined) return [];
  return [...winner(frame, future), ...votes(frame, future), ...commitments(frames.slice(0, now + 1)), ...logChanges(frame, future)];
}

function winner(frame: Frame, future: readonly Frame[]): readonly Suggestion[] {
  const known = leaderOf(frame)?.term ?? 0;
  const elected = future.find((each) => (leaderOf(each)?.term ?? 0) > known);
  const leader = elected && leaderOf(elected);
  if (elected === undefined || leader === undefined || frame.nodes.length < 2) return [];
  return [{ type: 'winner', answerFrame: elected.number, node: leader.id, term: leader.term }];
}

/** The coming answers to the nodes that are candidates now. */
function votes({ nodes }: Frame, future: readonly Frame[]): readonly Suggestion[] {
  const found = new Map<string, Suggestion>();
  for (const { number, facts } of future) {
    for (const fact of facts) {
      if (fact.type !== 'VoteCast' && fact.type !== 'VoteRejected' && fact.type !== 'VoteIgnored') continue;
      const { node, candidate, voteType } = fact;
      const { state, term = 0 } = nodes[candidate - 1] ?? {};
      const key = `${candidate} ${node}`;
      const isCurrent = state === 'StateCandidate' && future[number - (future[0]?.number ?? 0)]?.nodes[candidate - 1]?.term === term;
      if (voteType !== 'MsgVote' || !isCurrent || node === candidate || found.has(key)) continue;
      const outcome = fact.type === 'VoteCast' ? 'granted' : fact.type === 'VoteIgnored' ? 'leader-known' : fact.reason;
      found.set(key, { type: 'vote', answerFrame: number, node, candidate, term, outcome });
    }
  }
  return [...found.values()];
}

const stores = ({ log }: NodeView, { index, term }: EntryId): boolean => entryAt(log, index)?.term === term;

/** The newest entries of each log, each once. */
function commitments(past: readonly Frame[]): readonly Suggestion[] {
  const { nodes } = past.at(-1) as Frame;
  const found = new Map<string, Suggestion>();
  for (const { id, log } of nodes) {
    for (const { index, term } of log.buffer.slice(Math.max(0, log.length - ENTRIES_OFFERED), log.length)) {
      const suggestion = found.has(`${index} ${term}`) ? undefined : commitmentOf(past, id, { index, term });
      if (suggestion !== undefined) found.set(`${index} ${term}`, suggestion);
    }
  }
  const indexOf = (each: Suggestion): number => (each.type === 'committed' ? each.entry.index : 0);
  return [...found.values()].sort((a, b) => indexOf(b) - indexOf(a));
}

/** The question about one entry at the last frame. Undefined if the node lacks the entry, or if it may be committed before its leader knows. */
export function commitmentOf(past: readonly Frame[], node: NodeId, entry: EntryId): (Suggestion & { type: 'committed' }) | undefined {
  const { nodes, number } = past.at(-1) as Frame;
  const witness = nodes.find((each) => each.commit >= entry.index && stores(each, entry))?.id;
  const isClear = nodes.some((each) => each.id === node && stores(each, entry)) && (witness !== undefined || !isAmbiguous(entry, past));
  return isClear ? { type: 'committed', answerFrame: number, node, entry, witness } : undefined;
}

/**
 * Whether an entry that no commit index covers may be committed nevertheless. In the paper's words it is committed once a majority
 * stores it in its own term, or stores a later entry of the same log in that entry's term, even before the leader has learned that.
 */
function isAmbiguous(entry: EntryId, past: readonly Frame[]): boolean {
  if (past.at(-1)?.nodes.some(({ commit }) => commit >= entry.index)) return false;
  // Given logs have a history that the run does not show.
  const isGiven = past[0]?.nodes.some((node) => stores(node, entry)) === true;
  return past.some(({ nodes }) => {
    const holders = nodes.filter((node) => stores(node, entry));
    const isMajority = (some: readonly NodeView[]): boolean => nodes.some(({ conf }) => isQuorum(conf.voters, some));
    return holders.some(({ term }) => isMajority(isGiven ? holders : holders.filter(({ log }) => lastIdOf(log).term === term)));
  });
}

function isQuorum(voters: readonly NodeId[], nodes: readonly NodeView[]): boolean {
  return 2 * nodes.filter(({ id }) => voters.includes(id)).length > voters.length && voters.length > 0;
}

/** How each log ends up once no log changes any more. Logs that are overwritten come first. */
function logChanges(frame: Frame, future: readonly Frame[]): readonly Suggestion[] {
  const endsOf = (each: Frame | undefined): string => JSON.stringify(each?.nodes.map(({ log }) => lastIdOf(log)));
  const settled = future.findLast((each, i) => endsOf(each) !== endsOf(future[i - 1] ?? frame));
  const found = frame.nodes.flatMap(({ id, log }, i) => {
    const [last, after] = [lastIdOf(log), settled?.nodes[i]];
    if (settled === undefined || after === undefined || after.log.snapshot.index > last.index) return [];
    const isKept = after.log.snapshot.index === last.index ? after.log.snapshot.term === last.term : stores(after, last);
    const change: LogChange = !isKept ? 'overwritten' : lastIdOf(after.log).index > last.index ? 'appended' : 'unchanged';
    return [{ type: 'log', answerFrame: settled.number, node: id, last, change } as const];
  });
  return found.toSorted((a, b) => Number(b.change === 'overwritten') - Number(a.change === 'overwritten'));
}

/** The conditions that decide a suggested question: one for a question about a node, else one for each choice. */
export function conditionsOf(suggestion: Suggestion): readonly string[] {
  if (suggestion.type === 'winner') return ['n == leader'];
  const { node } = suggestion;
  if (suggestion.type === 'log') {
    const { index, term } = suggestion.last;
    const kept = `termAt(${node}, ${index}) == ${term}`;
    return [`${kept} and nodes[${node}].last == ${index}`, `${kept} and nodes[${node}].last > ${index}`, `not (${kept})`];
  }
  const witness = suggestion.type === 'committed' ? (suggestion.witness ?? node) : node;
  const yes =
    suggestion.type === 'vote'
      ? `nodes[${node}].term == ${suggestion.term} and nodes[${node}].vote == ${suggestion.candidate}`
      : `nodes[${witness}].commit >= ${suggestion.entry.index} and termAt(${witness}, ${suggestion.entry.index}) == ${suggestion.entry.term}`;
  return [yes, `not (${yes})`];
}

/** Unless `keepsRules`, the explanation promises nothing that depends on Raft’s rules. */
export function wordingOf(
  words: QuestionWords,
  suggestion: Suggestion,
  keepsRules: boolean,
): { readonly text: string; readonly explanation: string } {
  const { node } = suggestion;
  switch (suggestion.type) {
    case 'winner':
      return { text: words.winner.text, explanation: words.winner.explanation(node, suggestion.term) };
    case 'vote': {
      const { candidate, term, outcome } = suggestion;
      return { text: words.vote.text(node, candidate, term), explanation: words.vote.explanations[outcome](node, candidate) };
    }
    case 'committed': {
      const { entry, witness } = suggestion;
      const yes = keepsRules ? words.committed.yes : words.committed.yesWithChangedRules;
      const explanation = witness === undefined ? words.committed.no : yes(witness);
      return { text: words.committed.text(entry.index, entry.term, node), explanation };
    }
    case 'log':
      return { text: words.log.text(node), explanation: words.log.explanations[suggestion.change](node) };
  }
}
