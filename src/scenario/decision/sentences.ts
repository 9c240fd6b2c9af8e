/** The sentences about a decision, with the values of its run. */
import type { LogEntry } from '#node';
import { actionOf, type Decision, lastTermOf, majorityIndex, type NodeAction, type Situation } from './decision.ts';
import { ACTION_PARTS, type ActionPart, logAfter, wrongParts } from './judge.ts';
import { DECISION_EN, type DecisionWords, type RuleValues } from './text/en.ts';
import { DECISION_ZH } from './text/zh.ts';

export function decisionWords(language: string): DecisionWords {
  return language === 'zh' ? DECISION_ZH : DECISION_EN;
}

function valuesOf(decision: Decision): RuleValues {
  const { state, input, key, clusterSize, votes } = decision;
  const args = 'args' in input ? input.args : undefined;
  const append = args && 'entries' in args ? args : undefined;
  const vote = args && 'lastLogIndex' in args ? args : undefined;
  const index = append?.prevLogIndex ?? vote?.lastLogIndex ?? 0;
  return {
    from: 'from' in input ? input.from : 0,
    sentTerm: 'reply' in input ? input.reply.term : (args?.term ?? 0),
    before: actionOf(decision),
    after: key,
    index,
    indexTerm: append?.prevLogTerm ?? vote?.lastLogTerm ?? 0,
    end: index + (append?.entries.length ?? 0),
    leaderCommit: append?.leaderCommit ?? 0,
    last: state.entries.length,
    lastTerm: lastTermOf(state.entries),
    ownTermAt: (at) => state.entries[at - 1]?.term ?? 0,
    sentTermAt: (at) => append?.entries[at - index - 1]?.term ?? 0,
    onMajority: majorityIndex(decision, key.match),
    votes: new Set(input.type === 'requestVoteReply' && input.reply.voteGranted ? [...votes, input.from] : votes).size,
    requestTerm: args?.term ?? 0,
    copies: 2 + Object.values(state.matchIndex ?? {}).filter((match) => match >= key.match).length,
    clusterSize,
  };
}

/** The rule that the decision is about. */
export function ruleOf(words: DecisionWords, decision: Decision): string {
  return words.rules[decision.kind](valuesOf(decision));
}

/** One sentence for each rule that an action breaks. */
export function correctionsOf(words: DecisionWords, decision: Decision, action: NodeAction): readonly string[] {
  const values = valuesOf(decision);
  const sentences = wrongParts(decision, action).map((part) => {
    const name = sideRuleOf(decision, part, action);
    return name === undefined ? ruleOf(words, decision) : words.sideRules[name](values);
  });
  return [...new Set(sentences)];
}

/** Returns the rule for a wrong part, or undefined if that is the decision's own rule. */
function sideRuleOf(
  { kind, key, state, input }: Decision,
  part: ActionPart,
  action: NodeAction,
): keyof DecisionWords['sideRules'] | undefined {
  if (kind === 'timeout' || kind === 'restart' || kind === 'ignore-old-reply') return undefined;
  const isNewer = key.term > state.currentTerm;
  switch (part) {
    case 'term':
    case 'role':
      if (isNewer) return kind === 'step-down' ? undefined : 'newerTerm';
      if (part === 'term') return 'sameTerm';
      return input.type === 'requestVoteReply' ? undefined : key.role === state.role ? 'sameRole' : 'followLeader';
    case 'accepts':
      return input.type === 'appendEntries' && key.accepts ? 'matches' : undefined;
    case 'log':
      if (!key.accepts) return 'rejected';
      return !kind.startsWith('keep') && action.kept < key.kept ? 'noConflict' : undefined;
    case 'commit':
      if (input.type === 'appendEntriesReply') return input.reply.success ? undefined : 'noProgress';
      if (!key.accepts) return 'rejected';
      return kind === 'follow-commit' ? undefined : key.commit > state.commitIndex ? 'followCommit' : 'sameCommit';
    default:
      return kind !== 'lower-next' ? 'progress' : part === 'match' ? 'noProgress' : undefined;
  }
}

/** Describes `parts` of an action in a few words; by default, all that count. */
export function actionText(words: DecisionWords, decision: Decision, action: NodeAction, parts?: readonly ActionPart[]): string {
  const { input, state, kind } = decision;
  const textOf = (part: ActionPart): string => {
    if (part === 'accepts') return words.replies[input.type === 'requestVote' ? 'vote' : 'append'][action.accepts ? 'yes' : 'no'];
    if (part === 'role') return words.action.role(action.role, action.role === state.role);
    if (part === 'vote') return words.action.vote(action.vote);
    if (part !== 'log') return `${words.parts[part]} ${action[part]}`;
    const written = logAfter(decision, action).flatMap((entry, at) => (entry && entry.term !== state.entries[at]?.term ? at + 1 : []));
    const changes = [
      ...(action.kept < state.entries.length ? [words.action.remove(action.kept + 1, state.entries.length)] : []),
      ...(written.length > 0 ? [words.action.store(Math.min(...written), Math.max(...written))] : []),
    ];
    return changes.join(words.comma) || words.action.keep;
  };
  const shown = parts ?? ACTION_PARTS[input.type].filter((part) => kind !== 'step-down' || part === 'term' || part === 'role');
  return shown
    .map(textOf)
    .join(words.comma)
    .replace(/^(?!\w+Index)./, (letter) => letter.toUpperCase());
}

/** The node's state, apart from its log and a leader's progress. */
export function stateLines(words: DecisionWords, { node, clusterSize, state, votes, input }: Situation): readonly [string, string] {
  const vote = votes.length > 0 ? words.votes(votes) : words.voted(state.votedFor ?? 0, state.votedFor === node);
  return [
    words[input.type === 'restart' ? 'youWere' : 'youAre'](node, state.role, state.currentTerm, state.commitIndex),
    words.sentences([vote, words.cluster(clusterSize)]),
  ];
}

/** The name of the input, and lines with its fields. A reply comes with its request. */
export function inputLines(words: DecisionWords, { input }: Situation): readonly string[] {
  if (!('args' in input)) return [words.inputs[input.type]];
  const fields = (values: object): string =>
    Object.entries(values)
      .flatMap(([name, value]) => (typeof value === 'object' || name.endsWith('Id') ? [] : `${name}\u00a0${value}`))
      .join(', ');
  const request = fields(input.args) + ('entries' in input.args ? `, ${words.entryCount(input.args.entries.length)}` : '');
  return [words.inputs[input.type](input.from), ...('reply' in input ? [fields(input.reply), words.yourRequest(request)] : [request])];
}

/** The whole situation as text. */
export function situationText(words: DecisionWords, situation: Situation): string {
  const { state, input } = situation;
  const list = (entries: readonly LogEntry[], first: number): string =>
    entries.map(({ term }, at) => words.entry(first + at, term)).join(words.comma);
  const progress = Object.entries((input.type === 'appendEntriesReply' && state.role === 'leader' && state.nextIndex) || {}).map(
    ([peer, next]) => words.progress(Number(peer), state.matchIndex?.[Number(peer)] ?? 0, next),
  );
  const sent =
    input.type === 'appendEntries' && input.args.entries.length > 0 ? [list(input.args.entries, input.args.prevLogIndex + 1)] : [];
  return words.sentences([
    ...stateLines(words, situation),
    words.logIs(list(state.entries, 1)),
    ...progress,
    ...[...inputLines(words, situation), ...sent].map(words.sentence),
  ]);
}
