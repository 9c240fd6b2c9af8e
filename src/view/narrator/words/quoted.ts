/** The sentences that the narrator shares with single steps, playback and the picture. */
import { impasseHeadline, impasseReason } from '../../network/liveness-text.ts';
import { sentences } from '../../step/context.ts';
import { electionFailureText } from '../../step/elections/failed-election.ts';
import { harmSentence } from '../../step/harm.ts';
import type { NarratedRun } from '../../step/run.ts';
import { keyEventSentences, stepClauses } from '../../step/step-text.ts';
import { expectedText } from '../../step/violation-text.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import type { Claim, ClaimOf } from '../claims/claim.ts';
import type { QuotedFacts } from '../claims/quoted.ts';

type Quote<Facts> = (claim: Facts, text: Catalogue, run: NarratedRun) => string | undefined;

const QUOTES: { readonly [Type in keyof QuotedFacts]: Quote<QuotedFacts[Type]> } = {
  harm: ({ violation }, text, run) => harmSentence(text, violation, run.frame(violation.frame)),
  excuse: ({ violation }, text, run) => expectedText(text, run.frame(violation.frame), violation),
  step: ({ step, part }, text, run) => {
    const clauses = stepClauses(run, run.keyEvents().at(step)?.decision ?? step, text);
    if (part === 'event') return sentences({ text }, clauses.what, clauses.because);
    if (part === 'cause') return clauses.result && (clauses.cause ?? clauses.what);
    return part === 'headline' ? (clauses.result ?? keyEventSentences(run, step, text).headline) : clauses[part];
  },
  'took-snapshot': ({ node, index }, { events }) => events.snapshotTaken(node, index),
  'is-leader': ({ node }, { story }) => story.state.leads(node),
  'stale-leader': ({ node, term, laterTerm }, { story }) => story.reason.staleLeader(node, term, laterTerm),
  'election-failed': ({ failure }, text) => electionFailureText(failure, text),
  'rule-at-work': ({ rule }, { story }) => story.rule[rule],
  impasse: ({ impasse }, text) => impasseHeadline(text, impasse),
  'impasse-reason': ({ impasse }, text) => impasseReason(text, impasse),
  'no-leader-lasts': ({ deaf }, { liveness }) => liveness.noLeaderLasts(deaf),
  nothing: ({ line }, { compare }) => compare.absent[line],
};

export const QUOTED_TYPES: readonly string[] = Object.keys(QUOTES);

export function isQuoted(claim: Claim): claim is ClaimOf<keyof QuotedFacts> {
  return claim.type in QUOTES;
}

/** Returns undefined if the quoted step has no such sentence. */
export function quotedSentence(claim: ClaimOf<keyof QuotedFacts>, run: NarratedRun, text: Catalogue): string | undefined {
  return (QUOTES[claim.type] as Quote<Claim>)(claim, text, run);
}
