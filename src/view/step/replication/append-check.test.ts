import { expect, test } from 'vitest';
import { PRESETS, readScenarioFile, runScenarioFile } from '#scenario';
import { appendChecks } from './append-check.ts';

const read = readScenarioFile(PRESETS.find(({ id }) => id === 'figure-7')?.text ?? '');
const { frames } = runScenarioFile(read.ok ? read.file : expect.unreachable());
const deliveries = frames.flatMap((frame) =>
  frame.event.type === 'deliver' && frame.event.flight.message.type === 'MsgApp' ? [{ frame, message: frame.event.flight.message }] : [],
);

test('the first check of the leader for term 8 fails at exactly the followers that lack its entry 10 of term 6', () => {
  const first = deliveries.filter(({ message }) => message.term === 8 && message.index === 10).slice(0, 6);
  const checks = first.map(({ frame }) => appendChecks(frame, frames[frame.number - 1])[0]);
  expect(checks.map((check) => [check?.node, check?.result, check?.found]).sort()).toEqual([
    [1, 'failed', undefined],
    [2, 'failed', undefined],
    [3, 'passed', 6],
    [4, 'passed', 6],
    [5, 'failed', undefined],
    [6, 'failed', 3],
  ]);
});

test('every rejection by the core is drawn as a failed check on the cell that it compared, and nothing else is', () => {
  for (const { frame, message } of deliveries) {
    const check = appendChecks(frame, frames[frame.number - 1]).find(({ node }) => node === message.to);
    if (frame.facts.some(({ type }) => type === 'AppendRejected')) {
      expect(check).toMatchObject({ result: 'failed', prevLogIndex: message.index, prevLogTerm: message.logTerm });
    } else if (check?.result === 'failed') expect(check.found).not.toBe(check.prevLogTerm);
  }
});

test('a request in flight marks the cell that it will compare', () => {
  const won = frames.find((frame) => frame.flights.filter(({ message }) => message.type === 'MsgApp' && message.term === 8).length === 6);
  const checks = appendChecks(won ?? expect.unreachable(), undefined);
  expect(checks.map(({ result, prevLogIndex, prevLogTerm }) => [result, prevLogIndex, prevLogTerm])).toEqual(
    Array(6).fill(['pending', 10, 6]),
  );
});
