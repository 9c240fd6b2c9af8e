/** Multi-Raft: replicas that come and go, splits, and redirected clients. */

import type { ClientCall, Refused } from '#sim';
import { factSentences } from '../../narrate/facts.ts';
import { opText } from '../../narrate/request.ts';
import { type Clauses, type Context, factOf, say, sentences } from '../context.ts';
import type { Topic } from '../topic.ts';

export const REGIONS: Topic = {
  narrate: (context) => {
    const {
      frame: { event, calls },
      t,
    } = context;
    if (event.type === 'elsewhere')
      return say(event.region === 0 && isLivenessRound(context) ? t.supports() : t.elsewhere(event.region, event.on));
    const isRedirect = event.type === 'retry' && event.because !== undefined;
    return (
      narrateMember(context) ??
      (isRedirect
        ? narrateRedirect(
            context,
            event.because,
            calls.find(({ call }) => call === event.call),
          )
        : undefined)
    );
  },
  subject: ({ frame: { regions, number } }) => {
    const acting = regions?.flatMap((each, position) => (each.number === number ? position + 1 : []));
    return acting?.length === 1 && number > 0 ? { region: acting[0] } : undefined;
  },
  summaries: { split: ({ run, words, first }) => words.split(factOf({ frame: run.frame(first.frame) }, 'SplitOff')?.key ?? '') },
};

/** A split, and a write that it made void, matter more than the commit that applied them. */
export const SPLITS: Topic = {
  amend: (context, clauses) => {
    const { t, text, id } = context;
    const [split, passed] = [factOf(context, 'SplitOff'), factOf(context, 'EpochPassed')];
    const fact = split ?? passed;
    if (fact === undefined || context.frame.event.type !== 'deliver') return clauses;
    const result = fact.type === 'SplitOff' ? t.appliesSplit(id, fact.key) : t.skipsStaleEntry(id, fact.index);
    return { ...clauses, result, cause: sentences(context, ...factSentences(text, [fact]), clauses.result ?? clauses.what) };
  },
};

/** Tells a liveness round from a round of the placement driver: only the former replaces `support`. */
function isLivenessRound({ frame, previous }: Context): boolean {
  return frame.support !== previous?.support;
}

/** A client that a region has refused asks where it was told to. */
function narrateRedirect(context: Context, { region, node, refusal }: Refused, call: ClientCall | undefined): Clauses {
  const { t, text, id, frame } = context;
  const here = (frame.regions?.findIndex(({ number }) => number === frame.number) ?? 0) + 1;
  const leader = refusal.reason === 'not-leader' ? refusal.leader : 0;
  return say(
    t.redirected(call === undefined ? '' : opText(text, call.op), here, id),
    t.redirectedBecause[refusal.reason](region, node, leader),
    t.redirectedSo(),
  );
}

/** A member of a region that comes, goes, or takes a message for none of its own. */
function narrateMember(context: Context): Clauses | undefined {
  const { t, id, after, frame } = context;
  const ignored = factOf(context, 'LetterIgnored');
  const large = factOf(context, 'RegionTooLarge');
  if (large !== undefined) return say(t.splitsItself(id, large.key), t.splitsItselfBecause(large.keys, large.most));
  if (factOf(context, 'FellAsleep') !== undefined) return say(t.fellAsleep(id), t.fellAsleepBecause());
  if (factOf(context, 'MemberLeft') !== undefined) return say(t.memberLeft(id), t.memberLeftBecause());
  if (ignored !== undefined) return say(t.letterIgnored(id, ignored.from), t.letterIgnoredBecause[ignored.reason]());
  const isBorn = frame.event.type === 'boot' && after?.member !== undefined && after.member.info === undefined;
  return isBorn ? say(t.memberBorn(id), t.memberBornBecause()) : undefined;
}
