/** Multi-Raft: replicas that come and go, splits, and redirected clients. */

import type { ClientCall, Refused } from '#sim';
import { opText } from '../../log/request-text.ts';
import { type Clauses, type Context, factOf, say, sentences } from '../context.ts';
import { factSentences } from '../fact-sentences.ts';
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
};

/** A split, and a write that it made void, matter more than the commit that applied them. */
export const SPLITS: Topic = {
  amend: (context, clauses) => {
    const { t, text, id } = context;
    if (campaignsAfterSplit(context)) return { ...clauses, because: t.campaignsAfterSplit() };
    const [split, passed] = [factOf(context, 'SplitOff'), factOf(context, 'EpochPassed')];
    const fact = split ?? passed;
    if (fact === undefined || context.frame.event.type !== 'deliver') return clauses;
    const result = fact.type === 'SplitOff' ? t.appliesSplit(id, fact.key) : t.skipsStaleEntry(id, fact.index);
    return { ...clauses, result, cause: sentences(context, ...factSentences(text, [fact]), clauses.result ?? clauses.what) };
  },
};

/** The term and the index after which the log of a region that has split off starts. */
const SPLIT_START = 5;

/** True if a new region's replica on the node that leads the region before it starts its first election. */
function campaignsAfterSplit({ frame: { event, regions, keys = [], number }, before, after, id }: Context): boolean {
  if (regions === undefined || event.type !== 'timer' || before?.state !== 'StateFollower' || after?.state === 'StateFollower')
    return false;
  const { term, log, incarnation, electionElapsed, member } = before;
  const isNew = term === SPLIT_START && log.snapshot.index === SPLIT_START && incarnation === 1 && member?.info?.epoch.keys !== 1;
  const parent = keys[keys.findIndex(({ region }) => regions[region - 1]?.number === number) - 1];
  return isNew && electionElapsed === 0 && parent !== undefined && regions[parent.region - 1]?.nodes[id - 1]?.state === 'StateLeader';
}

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
