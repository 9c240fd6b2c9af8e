import { expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { EN } from '../../text/en.ts';
import { narrate } from '../clauses.testkit.ts';

function reasonsOf(step) {
  const cluster = ['voters: 3', 'membership: paper', 'stepDownOnRemoval: on', 'firstTimeouts: 155 295 295'].join('\n  ');
  const { frames } = runScenarioFile(readScenarioFile(`scenario: t\ncluster:\n  ${cluster}\nsteps:\n  ${step}\n  after 100ms: wait`).file);
  return frames.map((frame, at) => Object.values(narrate(frame, frames[at - 1], EN)).join(' ')).join('\n');
}

test('a leader that commits its own removal breaks no rule', () => {
  const reasons = reasonsOf('when agreed: conf-change at 1 remove 1');
  expect(reasons).toContain('Node 1 is no longer a member');
  expect(reasons).not.toContain('broken on purpose');
});

test('a change that comes before the first commit of a term says so', () => {
  expect(reasonsOf('when leader: conf-change at 1 remove 3')).toContain('must first commit an entry of its own term');
});
