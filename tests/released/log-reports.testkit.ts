/** Links to reports on server logs. The golden files hold the unpacked payloads, all of the same incident. */
import { expect } from 'vitest';
import { logsFrom } from '#features/server-logs/core/reduced.ts';
import { reportOf } from '#features/server-logs/core/report.ts';
import { LEADER_KILLED } from '#testkit/features/server-logs/core/incident';
import { logsOf } from '#testkit/features/server-logs/core/lines';
import { storedText } from './released.testkit.ts';

const MEANING = {
  findings: [expect.objectContaining({ code: 'leader-died', certainty: 'shown', members: ['m1', 'm3'] })],
  events: reportOf(logsOf(LEADER_KILLED)).events,
};

export function logReportRow(version) {
  return {
    format: `log report link, version ${version}`,
    open() {
      const payload = storedText(`src/features/server-logs/core/golden/link-v${version}.txt`).trim();
      const { findings, events } = reportOf(logsFrom(payload));
      return { findings, events };
    },
    means: MEANING,
  };
}
