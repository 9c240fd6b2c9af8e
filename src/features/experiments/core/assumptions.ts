/** The settings with which an experiment's clusters start, as one line under its plot. */
import { type ExperimentFile, writeOptions } from '#scenario';
import { type ClusterSetup, roundTripRange, sitesAmong } from '#sim';
import type { ExperimentWords } from '../text/en.ts';

/** The options that `settingsOf` describes in words. Any other is named as in a file, unless it has its default. */
const DESCRIBED =
  /^(?:algorithm|voters|sites|roundTrips|latency|jitter|electionTick|electionSpread|heartbeatTick|flushLatency|flushJitter|loss):/;

function span(from: number, width = 0): string {
  return `${from / 1_000}${width === 0 ? '' : `–${(from + width) / 1_000}`} ms`;
}

function placesOf(cluster: ClusterSetup, { setting, nodes }: ExperimentWords): readonly (readonly [option: string, text: string])[] {
  if (cluster.roundTrips === undefined)
    return [
      ['voters', nodes(`${cluster.voters}`)],
      ['latency', `${setting.latency} ${span(cluster.latency, cluster.jitter)}`],
    ];
  const [least, most] = roundTripRange(cluster.roundTrips);
  return [
    ['sites', setting.sites(sitesAmong(cluster, cluster.voters).map((site) => site.nodes.length))],
    ['roundTrips', `${setting.roundTrips} ${span(least, most - least)}`],
  ];
}

/** Returns the text of each setting by its option. */
function settingsOf(cluster: ClusterSetup, words: ExperimentWords): ReadonlyMap<string, string> {
  const { setting } = words;
  const { tick, electionTick, electionSpread = electionTick, algorithm } = cluster;
  const others = writeOptions(cluster, false).filter((line) => !DESCRIBED.test(line));
  return new Map([
    ['algorithm', algorithm === undefined ? setting.etcd : setting.paper],
    ...placesOf(cluster, words),
    ['electionTick', `${setting.timeout} ${span(electionTick * tick, electionSpread * tick)}`],
    ['heartbeatTick', `${setting.heartbeat} ${span(cluster.heartbeatTick * tick)}`],
    ['flushLatency', `${setting.sync} ${algorithm === undefined ? span(cluster.flushLatency, cluster.flushJitter) : span(0)}`],
    ['loss', `${setting.loss} ${cluster.loss / 10}%`],
    ...others.map((line) => [line.slice(0, line.indexOf(':')), line.replace(':', '')] as const),
  ]);
}

/** A compared latency is only the start of a range. Returns the random delays that all variants add to theirs. */
function addedDelays(clusters: readonly ClusterSetup[], { setting, addedDelay }: ExperimentWords): readonly string[] {
  const describe = (name: string, base: 'latency' | 'flushLatency', jitter: 'jitter' | 'flushJitter'): readonly string[] => {
    const [width = 0, ...others] = new Set(clusters.map((each) => each[jitter]));
    const isCompared = new Set(clusters.map((each) => each[base])).size > 1;
    return isCompared && width > 0 && others.length === 0 ? [addedDelay(name, span(0, width))] : [];
  };
  return [...describe(setting.latency, 'latency', 'jitter'), ...describe(setting.sync, 'flushLatency', 'flushJitter')];
}

/** Names what differs between the variants, and then what they share. */
export function assumptionsOf({ experiment: { variants } }: ExperimentFile, words: ExperimentWords): string {
  const clusters = variants.map(({ cluster }) => cluster);
  const all = clusters.map((cluster) => settingsOf(cluster, words));
  const names = new Map(Object.entries(words.option));
  const [shared, varied]: [string[], string[]] = [[], []];
  for (const [option, text] of new Map(all.flatMap((each) => [...each]))) {
    if (all.every((each) => each.get(option) === text)) shared.push(text);
    else varied.push(names.get(option) ?? option);
  }
  varied.push(...new Set(variants.flatMap(({ parameters }) => [...parameters.keys()].map((name) => name.slice(1)))));
  if (new Set(variants.map(({ steps }) => steps?.map(({ line }) => line).join())).size > 1) varied.push(words.setting.steps);
  return words.assumptions(varied, [...shared, ...addedDelays(clusters, words)]);
}
