/** Words what became of a scene's requests. Groups that would get the same verb share one clause. */
import type { RequestFate } from '../../summary/facts.ts';
import { requestClause, requestName } from '../outcome/request-text.ts';
import type { RequestGroup } from './findings.ts';
import type { SceneScope } from './reasons/scope.ts';

type Verb = 'committed' | 'uncommitted' | 'doomed' | 'discarded' | 'refused';

/** It is left to the reason to say that the client of a committed write got no response. */
const VERBS: Readonly<Partial<Record<RequestGroup['status'], Verb>>> = {
  done: 'committed',
  unconfirmed: 'committed',
  open: 'uncommitted',
  doomed: 'doomed',
  discarded: 'discarded',
  refused: 'refused',
};

interface RequestClause {
  readonly words: string;
  /** The most important of the groups that the clause covers. */
  readonly group: RequestGroup;
  readonly requests: readonly RequestFate[];
}

/** The most important clause comes first. */
export function requestClauses(scope: SceneScope): readonly RequestClause[] {
  const { groups, frame, text } = scope;
  const keyOf = (group: RequestGroup): string => verbOf(group) ?? requestClause(group.latest, frame, text);
  const keys = groups.map(keyOf);
  const firstOfEachKey = groups.filter((group, position) => keys.indexOf(keyOf(group)) === position);
  return firstOfEachKey.map((group) => {
    const verb = verbOf(group);
    if (verb === undefined) return { words: keyOf(group), group, requests: group.requests };
    const requests = groups.filter((other) => verbOf(other) === verb).flatMap((other) => other.requests);
    return { words: sharedClause(scope, verb, requests), group, requests };
  });
}

/** Reads and transfers have no entry to commit, so they have verbs of their own. */
function verbOf({ status, latest: { kind } }: RequestGroup): Verb | undefined {
  return kind.type === 'write' || kind.type === 'change' ? VERBS[status] : undefined;
}

function sharedClause({ text }: SceneScope, verb: Verb, requests: readonly RequestFate[]): string {
  const { clause, writes, requests: mixedRequests } = text.scenes;
  const isWrite = ({ kind }: RequestFate): boolean => kind.type === 'write';
  // Writes come first, because "the removal of node 3 and x=7" would seem to remove both.
  const ordered = requests.toSorted((a, b) => Number(isWrite(b)) - Number(isWrite(a)) || a.frame - b.frame);
  const names = ordered.map((fate) => requestName(fate, text));
  const subject = requests.every(isWrite) ? writes(names) : mixedRequests(names);
  return names.length === 1 && verb !== 'doomed' ? text.summary.clause[verb](subject) : clause[verb](subject);
}
