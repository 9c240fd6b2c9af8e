/** The rules of Figures 2 and 13 as the built-in programs mark them, and which of them a call has run. */
import type { Frame } from '#sim';

type Call = Extract<NonNullable<Frame['handled']>[number], { readonly after: unknown }>;
type Input<Type> = Extract<Call['input'], { readonly type: Type }>;

export const RULE_GROUPS = {
  all: ['newer-term', 'apply'],
  elections: ['start-election', 'vote-term', 'vote-grant', 'win-election'],
  followers: ['append-term', 'follow-leader', 'append-check', 'append-conflict', 'append-new', 'append-commit'],
  leaders: ['command', 'heartbeat', 'send-entries', 'reply-success', 'reply-failure', 'commit'],
} as const;

export const SNAPSHOT_RULE_GROUPS = {
  snapshots: [
    'take-snapshot',
    'send-snapshot',
    'install-term',
    'install-old',
    'install-retain',
    'install-discard',
    'restore',
    'install-reply',
  ],
  ...RULE_GROUPS,
} as const;

export type RuleId = (typeof SNAPSHOT_RULE_GROUPS)[keyof typeof SNAPSHOT_RULE_GROUPS][number];

/** A rule that ran, with the values that it compared or set, in the notation of the paper. */
type RuleRun = readonly [rule: RuleId, values: string];

const sign = (a: number, b: number): string => (a < b ? '<' : a > b ? '>' : '=');
const compare = (left: string, a: number, right: string, b: number): string => `${left} ${a} ${sign(a, b)} ${right} ${b}`;
const range = (from: number, to: number): string => (from === to ? `${from}` : `${from}…${to}`);

/** Returns the values of each rule that ran in a frame. `votes`: those of the frame's node before it. */
export function rulesRunIn(frame: Frame, votesBefore: readonly number[]): ReadonlyMap<RuleId, readonly string[]> {
  const runs = new Map<RuleId, string[]>();
  for (const call of frame.handled ?? []) {
    if (call.problem !== undefined) continue;
    for (const [rule, values] of rulesOfCall(call, votesBefore, frame.nodes.length)) runs.set(rule, [...(runs.get(rule) ?? []), values]);
  }
  return runs;
}

function* rulesOfCall(call: Call, votes: readonly number[], nodes: number): Generator<RuleRun> {
  const { input, before, after, effects } = call;
  const term = 'reply' in input ? input.reply.term : 'args' in input ? input.args.term : 0;
  if (term > before.currentTerm) yield ['newer-term', compare('term', term, 'currentTerm', before.currentTerm)];
  if (input.type === 'timer' && after.currentTerm > before.currentTerm)
    yield ['start-election', `currentTerm ${before.currentTerm} → ${after.currentTerm}`];
  else if (input.type === 'timer')
    yield ['heartbeat', `→ ${effects.flatMap((effect) => ('to' in effect ? `n${effect.to}` : [])).join(', ')}`];
  else if (input.type === 'command' && call.result === true) yield ['command', `log[${after.entries.length}].term = ${after.currentTerm}`];
  else if (input.type === 'requestVote') yield voteRule(input, call);
  else if (input.type === 'appendEntries') yield* appendRules(input, call);
  else if (input.type === 'appendEntriesReply') yield* replyRules(input, call, nodes);
  else if (input.type === 'requestVoteReply' && before.role === 'candidate' && input.args.term === after.currentTerm) {
    const count = new Set([...votes, ...(input.reply.voteGranted ? [input.from] : [])]).size;
    yield ['win-election', `votes ${count} ${sign(2 * count, nodes)} ${nodes}/2`];
  }
  yield* snapshotRules(call);
  for (const effect of effects) {
    if (effect.type === 'apply') yield ['apply', compare('commitIndex', after.commitIndex, 'lastApplied', effect.index - 1)];
    if (effect.type !== 'appendEntries' || effect.args.entries.length === 0) continue;
    const { prevLogIndex, entries } = effect.args;
    yield ['send-entries', `n${effect.to}: nextIndex ${prevLogIndex + 1}, log[${range(prevLogIndex + 1, prevLogIndex + entries.length)}]`];
  }
}

function* snapshotRules(call: Call): Generator<RuleRun> {
  const { input, before, after, effects } = call;
  if (input.type === 'snapshot') yield ['take-snapshot', `log[${range((before.snapshot?.index ?? 0) + 1, input.index)}]`];
  if (input.type === 'installSnapshot') yield* installRules(input, call);
  if (input.type === 'installSnapshotReply' && after.role === 'leader' && input.args.term === after.currentTerm) {
    yield ['install-reply', `nextIndex[${input.from}] ${before.nextIndex?.[input.from]} → ${after.nextIndex?.[input.from]}`];
  }
  for (const effect of effects) {
    if (effect.type === 'restore') yield ['restore', `lastApplied → ${effect.snapshot.index}`];
    if (effect.type !== 'installSnapshot') continue;
    yield ['send-snapshot', `n${effect.to}: nextIndex ${after.nextIndex?.[effect.to]} ≤ lastIncludedIndex ${effect.args.snapshot.index}`];
  }
}

function* installRules({ args }: Input<'installSnapshot'>, { before }: Call): Generator<RuleRun> {
  yield ['install-term', compare('term', args.term, 'currentTerm', before.currentTerm)];
  if (args.term < before.currentTerm) return;
  const { index, term } = args.snapshot;
  const [covered, own] = [before.snapshot?.index ?? 0, before.entries[index - 1]?.term];
  if (index <= covered) yield ['install-old', compare('lastIncludedIndex', index, 'own', covered)];
  else if (own === undefined) yield ['install-discard', compare('lastIncludedIndex', index, 'last index', before.entries.length)];
  else yield [own === term ? 'install-retain' : 'install-discard', compare(`log[${index}].term`, own, 'lastIncludedTerm', term)];
}

function voteRule({ args }: Input<'requestVote'>, { before, result }: Call): RuleRun {
  if (args.term < before.currentTerm) return ['vote-term', compare('term', args.term, 'currentTerm', before.currentTerm)];
  const lastTerm = before.entries.at(-1)?.term ?? 0;
  const parts = [
    `votedFor ${args.term > before.currentTerm ? null : before.votedFor}`,
    compare('lastLogTerm', args.lastLogTerm, 'own', lastTerm),
    ...(args.lastLogTerm === lastTerm ? [compare('lastLogIndex', args.lastLogIndex, 'own', before.entries.length)] : []),
  ];
  return ['vote-grant', `${parts.join(', ')} ⇒ ${Object(result).voteGranted}`];
}

function* appendRules({ args }: Input<'appendEntries'>, { before, after, result }: Call): Generator<RuleRun> {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = args;
  if (term < before.currentTerm) return yield ['append-term', compare('term', term, 'currentTerm', before.currentTerm)];
  yield ['follow-leader', `leaderId ${args.leaderId}, term ${term}`];
  const own = prevLogIndex === 0 ? 0 : before.entries[prevLogIndex - 1]?.term;
  const check =
    own === undefined
      ? compare('prevLogIndex', prevLogIndex, 'last index', before.entries.length)
      : compare(`log[${prevLogIndex}].term`, own, 'prevLogTerm', prevLogTerm);
  const { success } = Object(result);
  const covered = before.snapshot?.index ?? 0;
  yield [
    'append-check',
    `${prevLogIndex < covered ? compare('prevLogIndex', prevLogIndex, 'lastIncludedIndex', covered) : check} ⇒ ${success}`,
  ];
  if (success !== true) return;
  const firstNew = entries.findIndex((entry, at) => before.entries[prevLogIndex + at]?.term !== entry.term);
  const [index, last] = [prevLogIndex + firstNew + 1, prevLogIndex + entries.length];
  const replaced = firstNew < 0 ? undefined : before.entries[index - 1];
  if (replaced !== undefined) yield ['append-conflict', `log[${index}].term ${replaced.term} ≠ ${entries[firstNew]?.term}`];
  if (firstNew >= 0) yield ['append-new', `log[${range(index, last)}]`];
  if (leaderCommit <= before.commitIndex) return;
  const least = `min(${leaderCommit}, ${last})`;
  yield [
    'append-commit',
    `${compare('leaderCommit', leaderCommit, 'commitIndex', before.commitIndex)} ⇒ ${Math.min(leaderCommit, last) < covered ? `max(${covered}, ${least})` : least} = ${after.commitIndex}`,
  ];
}

function* replyRules({ from, args, reply }: Input<'appendEntriesReply'>, { before, after }: Call, nodes: number): Generator<RuleRun> {
  if (after.role !== 'leader' || args.term !== after.currentTerm) return;
  const change = (name: 'nextIndex' | 'matchIndex'): string => `${name}[${from}] ${before[name]?.[from]} → ${after[name]?.[from]}`;
  if (!reply.success) {
    if (after.nextIndex?.[from] !== before.nextIndex?.[from]) yield ['reply-failure', change('nextIndex')];
    return;
  }
  yield ['reply-success', `${change('matchIndex')}, ${change('nextIndex')}`];
  // The highest index on a majority is the one that the commit rule turns on.
  const matches = [after.entries.length, ...Object.values(after.matchIndex ?? {})].sort((a, b) => b - a);
  const index = matches[Math.floor(nodes / 2)] ?? 0;
  if (index <= before.commitIndex) return;
  const copies = matches.filter((match) => match >= index).length;
  const terms = compare(`log[${index}].term`, after.entries[index - 1]?.term ?? 0, 'currentTerm', after.currentTerm);
  yield ['commit', `matchIndex ≥ ${index}: ${copies}/${nodes}, ${terms} ⇒ commitIndex ${after.commitIndex}`];
}

interface RuleLines {
  /** The number of the first line, from 1. */
  readonly first: number;
  readonly text: string;
}

/** Returns the lines from a rule's marker to the next marker, or to the end of its block. */
export function linesOfRule(source: string, rule: RuleId): RuleLines | undefined {
  const lines = source.split('\n');
  const start = lines.findIndex((line) => line.includes(`// [${rule}]`));
  if (start < 0) return undefined;
  const depthOf = (line: string): number => line.search(/\S|$/);
  const depth = depthOf(lines[start] ?? '');
  const length = lines.slice(start + 1).findIndex((line) => depthOf(line) < depth || line.includes('// ['));
  const text = lines.slice(start + 1, start + 1 + length).map((line) => line.slice(depth));
  return { first: start + 2, text: text.join('\n') };
}
