/** Compares a student's action with the node's own. */
import type { LogEntry } from '#node';
import type { Decision, DecisionInput, NodeAction, Situation } from './decision.ts';

export type ActionPart = 'accepts' | 'term' | 'role' | 'vote' | 'log' | 'commit' | 'match' | 'next';

/** The parts that a student sets. They depend on the type of input alone, so they reveal nothing. */
export const ACTION_PARTS: Readonly<Record<DecisionInput['type'], readonly ActionPart[]>> = {
  requestVote: ['accepts', 'term', 'role'],
  requestVoteReply: ['term', 'role'],
  appendEntries: ['accepts', 'term', 'role', 'log', 'commit'],
  appendEntriesReply: ['term', 'role', 'match', 'next', 'commit'],
  timeout: ['term', 'role', 'vote'],
  restart: ['term', 'role', 'vote', 'log', 'commit'],
};

/** The log after an action, by position from 0. A wrong action can leave gaps. */
export function logAfter({ state, input }: Situation, { kept, stored }: NodeAction): readonly (LogEntry | undefined)[] {
  const log = state.entries.slice(0, kept);
  if (input.type === 'appendEntries')
    for (const [at, entry] of input.args.entries.slice(0, stored).entries()) log[input.args.prevLogIndex + at] = entry;
  return [...log];
}

/** The parts in which two actions have different results. */
export function differingParts(situation: Situation, a: NodeAction, b: NodeAction): readonly ActionPart[] {
  const terms = (action: NodeAction): string => `${logAfter(situation, action).map((entry) => entry?.term)}`;
  return ACTION_PARTS[situation.input.type].filter((part) => (part === 'log' ? terms(a) !== terms(b) : a[part] !== b[part]));
}

/** Empty if the action is correct. Figure 2 does not say how far nextIndex goes back, nor what a former leader does with it. */
export function wrongParts(decision: Decision, action: NodeAction): readonly ActionPart[] {
  const { kind, key } = decision;
  const isAllowed = (part: ActionPart): boolean =>
    kind === 'step-down'
      ? part === 'match' || part === 'next'
      : kind === 'lower-next' && part === 'next' && action.next >= 1 && action.next < key.next;
  return differingParts(decision, action, key).filter((part) => !isAllowed(part));
}

/** Returns the id of the run in `harm/` that shows what this mistake leads to, if there is one. */
export function harmOf(decision: Decision, action: NodeAction): string | undefined {
  const { key } = decision;
  switch (decision.kind) {
    case 'grant-shorter':
    case 'deny-longer':
      return action.accepts === key.accepts ? undefined : 'longer-log-wins';
    case 'deny-voted':
      return action.accepts ? 'two-votes' : undefined;
    case 'restart':
      return action.vote === 0 && key.vote !== 0 ? 'vote-in-memory' : undefined;
    case 'keep-heartbeat':
    case 'keep-late':
      return action.kept < key.kept ? 'always-truncate' : undefined;
    case 'reject-other-term':
      return action.accepts ? 'check-index-only' : undefined;
    case 'wait-for-own-term':
      return action.commit > key.commit ? 'commit-any-term' : undefined;
    default:
      return undefined;
  }
}

/** The form in which a homework result stores an action. */
export function writeAction({ accepts, role, term, vote, commit, kept, stored, match, next }: NodeAction): string {
  return [accepts ? 'yes' : 'no', role, term, vote, commit, kept, stored, match, next].join(' ');
}

export function readAction(text: string): NodeAction | undefined {
  if (!/^(?:yes|no) (?:follower|candidate|leader)(?: \d{1,5}){7}$/.test(text)) return undefined;
  const [reply, role, ...numbers] = text.split(' ');
  const [term = 0, vote = 0, commit = 0, kept = 0, stored = 0, match = 0, next = 0] = numbers.map(Number);
  return { accepts: reply === 'yes', role: role as NodeAction['role'], term, vote, commit, kept, stored, match, next };
}
