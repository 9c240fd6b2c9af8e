/** Names the two sides of a comparison by what differs between them. */

import { capitalized } from '#common';
import type { BreakId } from '#raft';
import { CHANGE_TITLES, framesOfActs, type Scenario, type Versus, writeOption } from '#scenario';
import { lastCommonFrame } from '#session';
import { type ClusterSetup, DEFAULT_SETUP, type Frame, type FrameNumber, followsRaft, mapPair, type Pair, programDefaults } from '#sim';
import { commandsText } from '#view/narrator/commands';
import { roundTripRange, sitesAmong } from '#view/network';
import { SAME_CHANGE } from '#view/step';
import type { Catalogue } from '#view/text';

/** A run whose frames reach its last command. */
export interface TitledRun {
  scenario(): Scenario;
  frame(number: FrameNumber): Frame;
}

/** One thing that a side's title names. */
export interface Setting {
  /** It is equal for equal settings, in every language. */
  readonly key: string;
  readonly title: string;
  readonly isRule?: true;
}

/** The words for the settings: the titles of the catalogue, or phrases for a sentence. */
type SettingWords = Pick<
  Catalogue['compare'],
  | ('switches' | 'voters' | 'learners' | 'electionTimeout' | 'heartbeat' | 'latency' | 'jitter' | 'sites' | 'roundTrips')
  | ('flushLatency' | 'loss' | 'duplicate' | 'inflight' | 'keptEntries' | 'snapshotEvery' | 'callTimeout' | 'option' | 'noOp')
  | ('with' | 'without' | 'branch' | 'branchWithout' | 'branchFirst' | 'branchAt' | 'plainBranch')
>;

/** `isShort`: a changed rule is named without saying that it is one. */
export function sideTitles(text: Catalogue, versus: Versus, runs: Pair<TitledRun>, isShort: boolean = false): Pair<string> {
  return mapPair(sideSettings(text, versus, runs), (settings) => titleOfSettings(text, settings, isShort));
}

export function titleOfSettings({ compare: words }: Catalogue, settings: readonly Setting[], isShort: boolean): string {
  return (
    settings.map(({ title, isRule }) => (isRule && !isShort ? words.changedRule(uncapitalized(title)) : title)).join(' · ') || words.raft
  );
}

export function sideSettings(
  text: Catalogue,
  versus: Versus,
  runs: Pair<TitledRun>,
  words: SettingWords = text.compare,
): Pair<readonly Setting[]> {
  const clusters = mapPair(runs, (run) => run.scenario().cluster);
  return mapPair(runs, (run, side): readonly Setting[] => {
    const cluster = clusters[side];
    const key = `side ${side}`;
    if (differOnlyInNoOp(versus, clusters)) return [{ key, title: followsRaft(cluster) ? words.noOp.off : words.noOp.on }];
    const rule: Setting = { key: `${cluster.change} ${cluster.brokenRules}`, title: ruleTitle(text, cluster), isRule: true };
    const rules = followsRaft(cluster) ? [] : [rule];
    if (versus.type === 'branch') return [{ key, title: branchTitle(text, run, runs[side === 0 ? 1 : 0], words) }, ...rules];
    if (versus.type === 'without')
      return [{ key, title: (side === 0 ? words.with : words.without)(labelOfCommand(text, runs[0], versus.position)) }, ...rules];
    // The title of the rule about leases already names both options.
    const named = ['brokenRules', 'change', ...(cluster.brokenRules.includes('M23') ? ['leaseReads', 'checkQuorum'] : [])];
    const options = versus.names
      .filter((name) => !named.includes(name) && !followsProgram(name, clusters) && !isLeftToSites(name, cluster, versus.names))
      .map((name) => ({ key: JSON.stringify([name, cluster[name as keyof ClusterSetup]]), title: optionTitle(words, cluster, name) }));
    return [...options, ...rules];
  });
}

/** An option needs no mention if it differs only because each side has the default of its own program. */
function followsProgram(name: string, clusters: Pair<ClusterSetup>): boolean {
  return name === 'faithful' && clusters.every((cluster) => cluster.faithful === programDefaults(cluster).faithful);
}

/** The title of the sites has their numbers of nodes, and a side has either round trips or a latency. */
function isLeftToSites(name: string, { sites }: ClusterSetup, names: readonly string[]): boolean {
  return sites === undefined ? name === 'roundTrips' : name === 'latency' || (name === 'voters' && names.includes('sites'));
}

/** etcd appends a no-op and the paper's Figure 2 does not, so neither side is the one that departs from Raft. */
function differOnlyInNoOp(versus: Versus, clusters: Pair<ClusterSetup>): boolean {
  if (versus.type !== 'options' || versus.names.join() !== 'change') return false;
  return clusters.some(followsRaft) && clusters.some(({ change }) => change === 'no-op-on-election');
}

/** Names the cluster's broken or changed rules. */
export function ruleTitle(text: Catalogue, { brokenRules, change }: Pick<ClusterSetup, 'brokenRules' | 'change'>): string {
  const titleOf = (id: BreakId): string => {
    const same = SAME_CHANGE[id];
    return same === undefined ? capitalized(text.rulebook.break[id].does) : CHANGE_TITLES[same][text.language];
  };
  return change === undefined ? brokenRules.map(titleOf).join('; ') : CHANGE_TITLES[change][text.language];
}

/** Says in plain words how the cluster has an option set. */
export function optionTitle(words: SettingWords, cluster: ClusterSetup, name: string): string {
  const { tick, electionTick, heartbeatTick, electionSpread, maxSizePerMsg } = cluster;
  const setting = (names: { readonly on: string; readonly off: string }, isOn: unknown): string => (isOn ? names.on : names.off);
  const switches: Readonly<Record<string, { readonly on: string; readonly off: string }>> = words.switches;
  const value = name === 'electionSpread' ? (electionSpread ?? electionTick) : cluster[name as keyof ClusterSetup];
  const titles: Readonly<Record<string, string | false>> = {
    voters: words.voters(cluster.voters),
    electionTick: words.electionTimeout(electionTick * tick),
    heartbeatTick: words.heartbeat(heartbeatTick * tick),
    electionSpread: (value === 0 || value === electionTick) && setting(words.switches.randomTimeouts, value),
    latency: words.latency(cluster.latency),
    sites: words.sites(sitesAmong(cluster, cluster.voters + cluster.learners).map(({ nodes }) => nodes.length)),
    roundTrips: cluster.roundTrips !== undefined && words.roundTrips(...roundTripRange(cluster.roundTrips)),
    flushLatency: words.flushLatency(cluster.flushLatency),
    loss: words.loss(cluster.loss / 10),
    duplicate: words.duplicate(cluster.duplicate / 10),
    maxSizePerMsg: (maxSizePerMsg === 0 || maxSizePerMsg === DEFAULT_SETUP.maxSizePerMsg) && setting(words.switches.batches, maxSizePerMsg),
    maxInflightMsgs: words.inflight(cluster.maxInflightMsgs),
    learners: words.learners(cluster.learners),
    jitter: words.jitter(cluster.jitter),
    catchUpEntries: words.keptEntries(cluster.catchUpEntries),
    snapshotEvery: words.snapshotEvery(cluster.snapshotEvery),
    callTimeout: words.callTimeout(cluster.callTimeout),
    clientRetries: setting(words.switches.retries, cluster.clientRetries),
  };
  const names = switches[name];
  return names === undefined ? titles[name] || words.option(name, writeOption(name, value ?? false) || '–') : setting(names, value);
}

function frameOfCommand(run: TitledRun, position: number): FrameNumber {
  const scenario = run.scenario();
  return framesOfActs({ ...scenario, acts: scenario.acts.slice(0, position + 1) });
}

/** `position` counts from 0. */
export function labelOfCommand(text: Catalogue, run: TitledRun, position: number): string {
  const { acts, cluster } = run.scenario();
  const command = acts[position]?.command;
  if (command === undefined) return '';
  return commandsText(
    { frame: (number) => run.frame(number), setup: () => cluster },
    [{ command, frame: frameOfCommand(run, position) }],
    text,
  );
}

/** A branch is named after a command that only one of the two has, or else after the first that it gives in another order or at another time. */
function branchTitle(text: Catalogue, run: TitledRun, other: TitledRun, words: SettingWords): string {
  const parted = lastCommonFrame(run.scenario(), other.scenario());
  const [ours, theirs] = mapPair([run, other], (each) =>
    each.scenario().acts.flatMap(({ after, command }, position) => (after >= parted ? { position, key: JSON.stringify(command) } : [])),
  );
  const firstOwn = (own: typeof ours, others: typeof ours): number | undefined => {
    const unmatched = Map.groupBy(others, ({ key }) => key);
    return own.find(({ key }) => unmatched.get(key)?.pop() === undefined)?.position;
  };
  const [first] = ours;
  if (first === undefined) return words.plainBranch;
  const [own, lacked] = [firstOwn(ours, theirs), firstOwn(theirs, ours)];
  if (own !== undefined) return words.branch(labelOfCommand(text, run, own));
  if (lacked !== undefined) return words.branchWithout(labelOfCommand(text, other, lacked));
  const label = labelOfCommand(text, run, first.position);
  return first.key === theirs[0]?.key
    ? words.branchAt(label, run.frame(frameOfCommand(run, first.position)).time)
    : words.branchFirst(label);
}

function uncapitalized(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}
