import { logsFrom } from '#features/server-logs/core/reduced.ts';
import { reportOf } from '#features/server-logs/core/report.ts';
import { inflate } from '#scenario';
import { logReportRow } from './log-reports.testkit.ts';
import { golden, testFormats } from './released.testkit.ts';

testFormats([
  logReportRow(3),
  logReportRow(4),
  {
    format: 'log report link whose times have no year',
    open() {
      const { isYearGuessed, findings } = reportOf(logsFrom(inflate(golden('log-report-without-year.txt').trim()).value));
      return {
        isYearGuessed,
        findings: findings.map(({ code, members, to }) => [code, members, new Date(to / 1_000).toISOString().slice(5)]),
      };
    },
    means: { isYearGuessed: true, findings: [['leader-died', ['m1', 'm3'], '12-17T12:00:11.530Z']] },
  },
]);
