/** Exports of earlier releases that the product no longer uses. */
import type { Breadth, BreadthProgress, BreadthReport } from './breadth/breadth.ts';
import { BreadthSearch } from './breadth/search.ts';
import { type CampaignRun, campaignRun } from './campaign.ts';
import type { Strategy } from './swarm.ts';

const STATES_PER_REPORT = 64;

/** @deprecated Use `BreadthSearch`. */
export function* breadthFirst(options: Breadth): Generator<BreadthProgress, BreadthReport> {
  const search = new BreadthSearch(options);
  while (!search.isOver) {
    search.goOn(STATES_PER_REPORT);
    yield search.progress;
  }
  return search.report;
}

/** @deprecated Use `campaignRun(seed, strategy, true)`. */
export function runTwice(seed: number, strategy: Strategy): CampaignRun {
  return campaignRun(seed, strategy, true);
}
