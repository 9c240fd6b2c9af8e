/** The heading of the chart of the steady writes, and the sentences that stand for the chart in the Text view. */
import type { Catalogue } from '../text/catalogue.ts';
import { duration } from '../text/duration.ts';
import { WRITES_CHART_EN } from '../text/en/writes-chart.ts';
import { WRITES_CHART_ZH } from '../text/zh/writes-chart.ts';
import type { WriteFigures } from './figures.ts';

const WORDS = { en: WRITES_CHART_EN, zh: WRITES_CHART_ZH };
/** The description lists only the latest outages. */
const MOST_OUTAGES = 10;

/** Returns the parts of the heading. With `hidesTimes` it has only the counts, because a time could answer an open question. */
export function chartHeading(figures: WriteFigures, { language }: Catalogue, hidesTimes: boolean = false): readonly string[] {
  const words = WORDS[language];
  const { outage, outages, latency, acknowledged, missed } = figures;
  const isSingle = outages.some(({ length }) => length === outage);
  return [
    !hidesTimes && missed === 0 && outage > 0 && words[isSingle ? 'outage' : 'outages'](duration(outage)),
    !hidesTimes && missed === 0 && latency !== undefined && words.latency(duration(latency)),
    words.acknowledged(acknowledged),
    missed > 0 && words.missed(missed),
  ].filter((part) => part !== false);
}

export function chartDescription({ writes, outages }: WriteFigures, { language }: Catalogue): readonly string[] {
  const words = WORDS[language];
  const latencies = writes.flatMap(({ latency }) => latency ?? []);
  const failures = writes.filter(({ hasFailed }) => hasFailed).length;
  return [
    latencies.length > 0 && words.range(latencies.length, duration(Math.min(...latencies)), duration(Math.max(...latencies))),
    failures > 0 && words.failed(failures),
    ...outages
      .slice(-MOST_OUTAGES)
      .map(({ start, end, length }) => words[end === undefined ? 'presentOutage' : 'pastOutage'](duration(start.time), duration(length))),
  ].filter((sentence) => sentence !== false);
}
