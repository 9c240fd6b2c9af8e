import { OUTCOMES_EN, RULES_EN } from './rules-en.ts';

export const OWN_EN = {
  rules: RULES_EN,
  outcomes: OUTCOMES_EN,
  stages: { 1: 'Election', 2: 'Replication', 3: 'Bad network', 4: 'Crashes', 5: 'Everything' },
  stage: (stage: number, name: string): string => `Stage ${stage}, ${name}`,
  passed: (runs: number): string => `no violation in ${runs} ${runs === 1 ? 'run' : 'runs'}`,
  failed: (run: number): string => `failed in run ${run}`,
  running: (run: number, of: number): string => `run ${run} of ${of}`,
  shrinking: (steps: number): string => `failed; shortening the run (${steps} steps)`,
  sourceProblem: (line: number | undefined, text: string): string => (line === undefined ? text : `Line ${line}: ${text}`),
  verdict: {
    departs: (node: number, step: number): string => `Node ${node} departs from Figure 2 in step ${step}`,
    stops: (node: number, step: number): string => `Node ${node} stops in step ${step}`,
    violates: (property: string, step: number): string => `${property} is violated in step ${step}`,
    stalls: 'The cluster makes no progress',
    fails: (step: number): string => `The run fails in step ${step}`,
    source: (box: string, section: string): string => `Figure 2, ${box}; section ${section}`,
    values: (field: string, found: string, expected: string): string => `${field}: found ${found}, expected ${expected}`,
  },
  call: {
    none: 'No handler of a program runs in this step.',
    title: (node: number, handler: string): string => `Node ${node}: ${handler}`,
    arguments: 'Arguments',
    result: 'Result',
    effects: 'Effects',
    printed: 'Printed',
    field: 'State',
    before: 'Before',
    after: 'After',
  },
};
