/** Decides whether the claims of two runs say the same. It compares their facts, so the answer does not depend on a language. */
import { decodeRequest } from '#node';
import type { Entry, Term } from '#raft';
import type { Half, Pair } from '#sim';
import type { LeadershipEnd, LostCampaigns } from '../../summary/facts.ts';
import { MOST_LISTED_TERMS } from '../../text/claim-parts.ts';
import { duration } from '../../text/duration.ts';
import type { Claim, Traits } from './claim.ts';
import type { Request } from './requests.ts';

const TRAITS: Readonly<Record<keyof Traits, true>> = {
  role: true,
  about: true,
  covers: true,
  isUrgent: true,
  isMinor: true,
  isAside: true,
  isPoint: true,
};

const counts = (halves: readonly Half[]): unknown => halves.map(({ have, voters }) => [have.length, voters.length]);
const operationOf = (entry: Entry): unknown => (entry.data && decodeRequest(entry.data)?.op) ?? entry.term;
const nothing = (): undefined => undefined;

/** For the facts that hold more than a claim says, the part that it does say. Steps are never said. */
const SAID: Readonly<Record<string, (fact: never) => unknown>> = {
  frame: nothing,
  instance: nothing,
  subject: nothing,
  isOfCommand: nothing,
  request: askedBy,
  later: askedBy,
  requests: (requests: readonly Request[]) => requests.map(askedBy),
  write: (write: Request | Entry) => ('kind' in write ? askedBy(write) : operationOf(write)),
  entry: operationOf,
  end: ({ cause, term, by }: LeadershipEnd) => (cause === 'later-term' ? [term, by] : cause),
  campaigns: ({ node, terms, preVotes, denial }: LostCampaigns) => [node, terms.length, terms.at(-1), preVotes, denial],
  terms: (terms: readonly Term[]) => (terms.length > MOST_LISTED_TERMS ? terms.length : terms),
  time: duration,
  copies: counts,
  reached: counts,
  running: counts,
};

/** Returns a key that is the same for the requests that ask the same. */
export function askedBy({ kind }: Pick<Request, 'kind'>): string {
  if (kind.type === 'transfer') return `transfer ${kind.to}`;
  // The same command adds a learner in one run, and demotes a voter in a run that began with more nodes.
  if (kind.type === 'change' && kind.roleChange?.type === 'demotion') return `demote ${kind.roleChange.node}`;
  if (kind.type === 'change') return kind.changes.map(({ type, nodeId }) => `${type} ${nodeId}`).join();
  const { op } = kind;
  return JSON.stringify([op.type, op.key, 'value' in op && op.value, 'expect' in op && op.expect, op.type === 'get' && op.local === true]);
}

function meaningOf(claims: readonly Claim[] | undefined): string | undefined {
  return JSON.stringify(claims, (key, fact) =>
    key in TRAITS || fact === undefined ? undefined : key in SAID ? SAID[key]?.(fact as never) : fact,
  );
}

export function saySame([ours, theirs]: Pair<readonly Claim[] | undefined>): boolean {
  return meaningOf(ours) === meaningOf(theirs);
}
