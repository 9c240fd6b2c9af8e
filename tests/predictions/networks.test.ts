/**
 * The outcome names the cause, in every directed network of three nodes and in a sample of those of five. What the run then does decides
 * which cause that is. An ordinary run of the tests takes a sample. This takes all, and prints the counts:
 * `ALL_NETWORKS=1 npx vitest run --project=node --testTimeout=0 tests/predictions/networks.test.ts`.
 */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { EN } from '#view/text';
import { sceneText } from '../../src/view/narrator/words/outcome-text.ts';
import { leadersIn, linksAmong, OPTION_SETS, watch, withStaleLogs } from './partial-networks.testkit.ts';

const ONE_IN = process.env.ALL_NETWORKS ? 1 : 31;
const WATCHED = 3_000_000;

const OF_THREE = Array.from({ length: 64 }, (_, bits) => linksAmong(3).filter((_link, at) => bits & (1 << at))).flatMap((cut) =>
  [[], [2], [2, 3]].map((stale) => ({ voters: 3, cut, stale })),
);
const OF_FIVE = Array.from({ length: 60 }, (_, seed) => {
  const random = new Random(seed, 5);
  const ways = linksAmong(5).filter(([from, to]) => from < to && random.below(10) < 4 + (seed % 4));
  // Most of the faulty links are cut in both directions.
  const cut = ways.flatMap((way) => [way, way.toReversed()].filter(() => random.below(6) > 0));
  const cutsOf = (id) => ways.filter((way) => way.includes(id)).length;
  const bestConnected = [2, 3, 4, 5].sort((a, b) => cutsOf(a) - cutsOf(b));
  return { voters: 5, cut, stale: bestConnected.slice(0, seed % 3) };
});
const CASES = OPTION_SETS.flatMap((options) =>
  [...OF_THREE, ...OF_FIVE].filter(({ cut }) => cut.length > 0).map((each) => ({ ...each, options })),
);

const NAMED = {
  'no majority': /no node reaches a majority|a majority is \d|cannot replicate to a majority/i,
  'stale hub': /logs? (?:is|are) behind/,
  'quiet hub': /still hears? node/,
  churn: /cannot hear|timed out/,
  'churn, as recurring': /No leader can last|Again and again|deposes the other/,
};

/** Returns the kinds of trouble that the run shows when it continues. */
function troubleOf({ voters, cut }, run, { wins, lastCommitted }) {
  if (wins >= 3) return ['churn', 'churn, as recurring'];
  if (wins > 0 || lastCommitted >= 0) return [];
  const isOpen = (a, b) => !cut.some((link) => link.includes(a) && link.includes(b) && a !== b);
  const { nodes } = run.world.head;
  const hubs = nodes.filter((hub) => 2 * nodes.filter(({ id }) => isOpen(hub.id, id)).length > voters);
  if (hubs.length === 0) return ['no majority'];
  const isQuiet = ({ lead }) => leadersIn(run.world.head).some(({ id }) => id === lead);
  return [hubs.some(isQuiet) ? 'quiet hub' : 'stale hub'];
}

function resultOf(network, seed) {
  const run = withStaleLogs(network.options, network.voters, network.stale, seed).give({ type: 'topology', cut: network.cut });
  const from = run.world.head.number - 1;
  const outcome = { ...run.settle(), from, scene: { isLast: true, isInterrupted: false } };
  const text = Object.values(sceneText(run.run, outcome, EN)).join(' ');
  const future = watch(run, WATCHED);
  const isFalse = /can be elected/.test(text) && (future.wins > 0 || future.lastCommitted >= 0);
  return { network, text, step: outcome.to, isFalse, trouble: troubleOf(network, run, future) };
}

test('the outcome says why a partial network makes no progress', () => {
  const results = CASES.flatMap((network, at) => (at % ONE_IN === 0 ? [resultOf(network, at)] : []));
  expect(results.filter(({ isFalse }) => isFalse)).toEqual([]);
  const counts = Object.entries(NAMED).map(([kind, words]) => {
    const runs = results.filter(({ trouble }) => trouble.includes(kind));
    return { kind, runs: runs.length, named: runs.filter(({ text }) => words.test(text)).length };
  });
  if (process.env.ALL_NETWORKS) console.table([...counts, { kind: 'all', runs: results.length }]);
  expect(counts.filter(({ runs, named }) => named < 0.9 * runs)).toEqual([]);
  expect(counts.filter(({ runs }) => runs > 0).length).toBeGreaterThanOrEqual(4);
});
