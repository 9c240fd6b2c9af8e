import { documentsIn, grade } from './homework.testkit.ts';
import { testFormats } from './released.testkit.ts';

testFormats([
  {
    format: 'assignment and result, version 1',
    open: () => grade('assignment-v1', 'result-v1', ['1.1', '2.1', '3.1', '4.1']),
    means: { hasSameFingerprint: true, questions: 20, score: 4 },
  },
  {
    format: 'links to an assignment and a result, version 1',
    open: () => documentsIn('links-v1.txt'),
    means: ['assignment-v1.json', 'result-v1.json'].flatMap(documentsIn),
  },
  {
    format: 'assignment, version 2, with points',
    open: () => grade('assignment-v2', 'result-for-v2', ['1.1', '3.1']),
    means: { hasSameFingerprint: true, questions: 13, score: 6 },
  },
]);
