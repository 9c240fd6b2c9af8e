import { documentsIn, grade } from './homework.testkit.ts';
import { testFormats } from './released.testkit.ts';

testFormats([
  {
    format: 'assignment, version 3, and result, version 2',
    open: () => grade('assignment-v3', 'result-v2', ['6.1']),
    means: { hasSameFingerprint: true, questions: 20, score: 3.33 },
  },
  {
    format: 'assignment, version 3, with a result from before its correction',
    open: () => grade('assignment-v3', 'result-v1', ['6.1']),
    means: { hasSameFingerprint: false, questions: 20, score: 3.33 },
  },
  {
    format: 'assignment, version 4',
    open: () => grade('assignment-v4', 'result-for-v4'),
    means: { hasSameFingerprint: true, questions: 21, score: 21 },
  },
  {
    format: 'assignment, version 5',
    open: () => grade('assignment-v5', 'result-for-v5'),
    means: { hasSameFingerprint: true, questions: 7, score: 7 },
  },
  {
    format: 'assignment, version 6, and result, version 3',
    open: () => grade('assignment-v6', 'result-v3'),
    means: { hasSameFingerprint: true, questions: 3, score: 3 },
  },
  {
    format: 'result, version 4',
    open: () => grade('assignment-in-flight-2.0.0', 'result-v4'),
    means: { hasSameFingerprint: true, questions: 4, score: 1 },
  },
  {
    format: 'result, version 4, says which answers were given with their premises',
    open: () => documentsIn('result-v4.json').map(({ answers, premises }) => ({ answered: Object.keys(answers).sort(), premises })),
    means: [{ answered: ['1.1', '1.2', '1.3'], premises: ['1.2', '1.3'] }],
  },
]);
