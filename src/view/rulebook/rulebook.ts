/** The rulebook: every rule in its group, with its sections and its broken forms, and what it was asked up to a frame. */

import type { BreakId, RuleName } from '#raft';
import { BREAKS } from '#raft';
import type { ClusterSetup, FrameNumber } from '#sim';
import { lastAtMost } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { brokenText } from './broken-text.ts';
import type { Reference } from './references.ts';
import { RULE_REFERENCES } from './references.ts';

/** The groups of Compare's list, which has no rules about regions. */
type RuleGroup = keyof Catalogue['compare']['ruleGroups'] | 'regions';

export interface RulebookEntry {
  readonly rule: RuleName;
  readonly source: Reference;
  readonly breaks: readonly BreakId[];
}

const GROUPS: Readonly<Record<RuleGroup, readonly RuleName[]>> = {
  elections: ['quorumSize', 'mayVote', 'electionJitter', 'adoptsTerm', 'isStale', 'isUpToDate'],
  logs: ['previousMatches', 'replaceFrom', 'ackIndex', 'followerCommit', 'heartbeatCommit', 'mayCommit', 'countedMatch', 'handedOut'],
  disks: [
    'savedState',
    'waitsForDisk',
    'isNewerSnapshot',
    'restoredConfig',
    'snapshotIndex',
    'savesSessions',
    'mustSync',
    'isUsableSnapshot',
    'firstCrc',
    'mayCutOff',
    'mayRemove',
  ],
  members: [
    'entersJoint',
    'needsOutgoing',
    'mayAutoLeave',
    'isConfChangePending',
    'inForceTo',
    'deciders',
    'mayCampaign',
    'inLease',
    'isRepeated',
    'confirmedReads',
    'ackedReads',
    'mayRead',
  ],
  etcd: ['mayStayLeader', 'mayTrustLease', 'mayPropose', 'staysPaused', 'isStableReport', 'mayApplyUnstable'],
  regions: [
    'isSameVersion',
    'stateBefore',
    'firstEntry',
    'isOneRecord',
    'firstTimeout',
    'mayTakeKeys',
    'isReceiver',
    'isRemoved',
    'tombstone',
    'newNumber',
  ],
};

const BREAK_LIST = Object.keys(BREAKS) as readonly BreakId[];

export const RULEBOOK: readonly { readonly group: RuleGroup; readonly entries: readonly RulebookEntry[] }[] = (
  Object.keys(GROUPS) as RuleGroup[]
).map((group) => ({
  group,
  entries: GROUPS[group].map((rule) => ({
    rule,
    source: RULE_REFERENCES[rule],
    breaks: BREAK_LIST.filter((id) => BREAKS[id].rule === rule),
  })),
}));

/** Those whose rules a run of one cluster asks, so that a search can find what goes wrong. */
export const SEARCHED_BREAKS: readonly BreakId[] = RULEBOOK.filter(({ group }) => group !== 'regions')
  .flatMap(({ entries }) => entries.flatMap(({ breaks }) => breaks))
  .sort();

/** A preset in whose run it shows that this rule of regions is broken. */
export const REGION_EXAMPLES: { readonly [Id in BreakId]?: string } = {
  M46: 'region-epochs',
  M47: 'region-first-vote',
  M48: 'region-first-vote',
  M50: 'region-moves',
  M53: 'region-forgotten',
  M54: 'region-moves',
  M56: 'region-epochs',
};

/** When something happened, ascending, and how often up to each of those frames. */
export interface Happenings {
  readonly frames: readonly FrameNumber[];
  readonly totals: readonly number[];
}

/** How often up to `frame`, that one included, and when last; 0 and undefined if never. */
export function upTo(
  { frames, totals }: Happenings,
  frame: FrameNumber,
): { readonly count: number; readonly last: FrameNumber | undefined } {
  const place = lastAtMost(frames.length, (at) => frames[at] as number, frame);
  return { count: totals[place] ?? 0, last: frames[place] };
}

/** One form of a rule on or off. Of two forms of one rule only one can be on. */
export function switchBreak(broken: readonly BreakId[], id: BreakId, on: boolean): readonly BreakId[] {
  const others = broken.filter((each) => BREAKS[each].rule !== BREAKS[id].rule);
  return on ? [...others, id].sort() : others;
}

/** The cluster under other rules. A lease without the quorum check is for the broken rule alone: a sound core does not begin with it. */
export function withBrokenRules(cluster: ClusterSetup, brokenRules: readonly BreakId[]): ClusterSetup {
  const leaseReads = cluster.leaseReads && (cluster.checkQuorum || brokenRules.includes('M23'));
  return { ...cluster, leaseReads, brokenRules };
}

/** Returns the titles of the rules that these forms break. */
export function brokenTitles({ rulebook }: Catalogue, broken: readonly BreakId[]): string {
  return broken.map((id) => rulebook.rule[BREAKS[id].rule].title).join('; ');
}

/** In pictures that leave the page; undefined where all rules are sound. */
export function stampOf(text: Catalogue, broken: readonly BreakId[]): string | undefined {
  return broken.length === 0 ? undefined : text.rulebook.banner.stamp(brokenText(text, broken));
}
