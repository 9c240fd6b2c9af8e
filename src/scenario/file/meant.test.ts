import { expect, test } from 'vitest';
import { readScenarioFile } from './read.ts';

function suggestion(lines: string): string | undefined {
  const read = readScenarioFile(`scenario: s\n${lines}\n`);
  if (read.ok) throw new Error(`${lines} is accepted`);
  return read.problems[0]?.meant;
}

test.each([
  ['crahs 1', 'crash'],
  ['restrat 1', 'restart'],
  ['kill 1', 'crash'],
  ['unpause 1', 'resume'],
  ['transfer_leader 1 to 2', 'transfer-leader'],
  ['healall', 'heal-all'],
  ['expcet safe', 'expect'],
  ['assert safe', 'expect'],
  ['whne leader: crash 1', 'when'],
  ['scnee "a": b', 'scene'],
  ['sleep 1s', 'wait'],
  ['deliver all', 'deliver-all'],
  ['drop all', 'drop-all'],
  ['heal all', 'heal-all'],
  ['time out 1', 'timeout'],
  ['write every 50 ms', 'write-every'],
  ['transfer leader 1 to 2', 'transfer-leader'],
  ['add node', 'add-machine'],
  ['heartbeat 1', 'timeout'],
  ['heartbeat alone', 'heartbeats'],
  ['bet "a": b', undefined],
  ['cat x at 1', undefined],
  ['relay 1', undefined],
  ['replay', undefined],
  ['explode 1', undefined],
  ['region 1 expect safe', undefined],
])('the step "%s" suggests %s', (step, meant) => {
  expect(suggestion(`steps:\n  ${step}`)).toBe(meant);
});

test.each([
  ['cluster:\n  pre-vote: on', 'preVote'],
  ['cluster:\n  election_timeout: 100', 'electionTick'],
  ['cluster:\n  voter: 3', 'voters'],
  ['cluster:\n  leaders: 1', undefined],
  ['cluster:\n  sleep: 1', undefined],
  ['step:', 'steps'],
  ['colour: 2', undefined],
])('%j suggests %s', (lines, meant) => {
  expect(suggestion(lines)).toBe(meant);
});
