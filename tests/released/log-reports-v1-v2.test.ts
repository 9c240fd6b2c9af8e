import { logReportRow } from './log-reports.testkit.ts';
import { testFormats } from './released.testkit.ts';

testFormats([logReportRow(1), logReportRow(2)]);
