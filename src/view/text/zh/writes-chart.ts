/** Chinese: the chart of the steady writes. */
import type { Words } from '../catalogue.ts';
import type { WRITES_CHART_EN } from '../en/writes-chart.ts';

export const WRITES_CHART_ZH: Words<typeof WRITES_CHART_EN> = {
  outage: (length) => `服务中断：${length}`,
  outages: (total) => `累计中断：${total}`,
  latency: (latency) => `延迟：${latency}`,
  acknowledged: (count) => `已确认：${count}`,
  missed: (count) => `领导者缺少 ${count} 次`,
  range: (count, fastest, slowest) =>
    count === 1 ? `图中有一次已确认的写入，耗时 ${slowest}。` : `图中 ${count} 次已确认的写入耗时在 ${fastest} 到 ${slowest} 之间。`,
  failed: (count) => `有 ${count} 次写入被拒绝或没有得到响应。`,
  pastOutage: (start, length) => `一次服务中断始于 ${start}，持续了 ${length}。`,
  presentOutage: (start, length) => `一次服务中断始于 ${start}，已持续 ${length}。`,
};
