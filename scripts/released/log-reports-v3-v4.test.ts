import { logReportRow } from './log-reports.testkit.ts';
import { testFormats } from './released.testkit.ts';

testFormats([logReportRow(3), logReportRow(4)]);
