/** English: the chart of the steady writes. */

export const WRITES_CHART_EN = {
  outage: (length: string): string => `Outage: ${length}`,
  outages: (total: string): string => `All outages: ${total}`,
  latency: (latency: string): string => `Latency: ${latency}`,
  acknowledged: (count: number): string => `Acknowledged: ${count}`,
  missed: (count: number): string => `A leader lacked ${count}`,
  /** These describe the chart to a reader who cannot see it. */
  range: (count: number, fastest: string, slowest: string): string =>
    count === 1
      ? `The chart has one acknowledged write, which took ${slowest}.`
      : `The ${count} acknowledged writes in the chart took from ${fastest} to ${slowest}.`,
  failed: (count: number): string => `${count === 1 ? 'One write was' : `${count} writes were`} refused or got no response.`,
  pastOutage: (start: string, length: string): string => `An outage began at ${start}, and lasted ${length}.`,
  presentOutage: (start: string, length: string): string => `An outage began at ${start}, and has so far lasted ${length}.`,
};
