import { expect, test } from 'vitest';
import { missingFromReport } from './default-tests.mjs';

test('a listed end-to-end file or a guide is missing until the report has a test of it', () => {
  const required = missingFromReport({ suites: [] });
  expect(required).toEqual(expect.arrayContaining(['e2e/smoke.spec.ts', 'guide-tour', 'guide-lab']));
  const specs = [{ file: 'smoke.spec.ts', tags: ['guide-lab'] }];
  const missing = missingFromReport({ suites: [{ suites: [{ specs }] }] });
  expect(required.filter((name) => !missing.includes(name))).toEqual(['e2e/smoke.spec.ts', 'guide-lab']);
});
