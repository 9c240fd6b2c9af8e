/** A student who follows Figure 2 and sees only the situation. It shares no code with the paper's program or with the keys. */
import type { NodeAction, Situation } from './decision.ts';

/** `belief` names one misconception. */
export function followFigure2({ node, clusterSize, state, votes, input }: Situation, belief = ''): NodeAction {
  const terms = [0, ...state.entries.map(({ term }) => term)];
  const last = terms.length - 1;
  const from = 'from' in input ? input.from : 0;
  const [match, next] = [state.matchIndex?.[from] ?? 0, state.nextIndex?.[from] ?? 0];
  const me = {
    accepts: false,
    term: state.currentTerm,
    role: state.role,
    vote: state.votedFor ?? 0,
    commit: state.commitIndex,
    kept: last,
    stored: 0,
    match,
    next,
  };
  if (input.type === 'timeout') return { ...me, term: me.term + 1, role: 'candidate', vote: node };
  if (input.type === 'restart') return { ...me, role: 'follower', commit: 0, vote: belief === 'vote-in-memory' ? 0 : me.vote };
  const { term } = 'reply' in input ? input.reply : input.args;
  if (term > me.term) Object.assign(me, { term, role: 'follower', vote: 0 });
  if (input.args.term < me.term) return me;
  if (input.type === 'requestVote') {
    const byTerm = belief === 'longer-log-wins' ? 0 : input.args.lastLogTerm - (terms[last] ?? 0);
    return { ...me, accepts: ([0, from].includes(me.vote) || belief === 'two-votes') && (byTerm || input.args.lastLogIndex - last) >= 0 };
  }
  if (input.type === 'requestVoteReply')
    return input.reply.voteGranted && new Set([...votes, from]).size > clusterSize / 2 ? { ...me, role: 'leader' } : me;
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = input.args;
  const end = prevLogIndex + entries.length;
  if (input.type === 'appendEntries') {
    me.role = 'follower';
    if (belief === 'check-index-only' ? prevLogIndex > last : terms[prevLogIndex] !== prevLogTerm) return me;
    const conflict = entries.findIndex((entry, at) => (terms[prevLogIndex + at + 1] ?? entry.term) !== entry.term);
    const kept = belief === 'always-truncate' ? prevLogIndex : conflict < 0 ? last : prevLogIndex + conflict;
    return {
      ...me,
      accepts: true,
      kept,
      stored: entries.length,
      commit: leaderCommit > me.commit ? Math.min(leaderCommit, end) : me.commit,
    };
  }
  if (!input.reply.success) return { ...me, next: next - 1 };
  const copies = (index: number): number => 1 + Object.values({ ...state.matchIndex, [from]: end }).filter((each) => each >= index).length;
  const commit = terms.findLastIndex(
    (each, index) => copies(index) > clusterSize / 2 && (each === me.term || belief === 'commit-any-term'),
  );
  return { ...me, match: end, next: end + 1, commit: Math.max(me.commit, commit) };
}
