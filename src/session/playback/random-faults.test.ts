import { expect, test, vi } from 'vitest';
import { LocalRun, NEW_CLUSTER } from '#sim';
import { createSessionStore, stop } from '../state/store.ts';
import { allowsRandomFaults, startRandomFaults } from './random-faults.ts';

/** Plays a run with steady writes and random faults, at five real milliseconds for each virtual one. */
function play(seconds, state = {}) {
  const run = new LocalRun(NEW_CLUSTER, 3);
  const store = createSessionStore();
  const acts = [];
  const act = async (command) => acts.push({ after: run.head.number, command, frame: run.act(command) });
  const session = { store, act, frame: (number) => run.frames[number], scenario: () => ({ cluster: NEW_CLUSTER, seed: 3, acts }) };
  const onEnd = vi.fn();
  run.act({ type: 'write-every', micros: 200_000 });
  startRandomFaults(session, () => run.head.time / 200, onEnd);
  while (run.step().time < seconds * 1e6)
    store.setState({ playing: true, status: 'ready', cursor: run.head.number, head: run.head.number, ...state });
  return { run, acts, store, onEnd };
}

test('all four commands occur with an effect, while writes are acknowledged and none is lost', () => {
  const { run, acts } = play(20);
  expect(new Set(acts.map(({ command, frame }) => frame.event.note ?? command.type))).toEqual(
    new Set(['crash', 'restart', 'partition', 'heal-all']),
  );
  expect(acts.length).toBeLessThan(20);
  expect(run.head.steady.acknowledged).toBeGreaterThan(40);
  expect(run.head.steady.lost).toBe(0);
});

test.each([{ playing: false }, { head: 1e6 }])('no fault is given with %o', (state) => {
  expect(play(2, state).acts).toEqual([]);
});

test('a limit of the run ends the faults', () => {
  const { store, onEnd } = play(0.2);
  stop(store, 'limit-acts');
  expect(onEnd).toHaveBeenCalledOnce();
});

test('recorded runs, etcd servers and regions have no random faults', () => {
  const clusters = [{}, { code: { recording: {} } }, { etcd: true }, { regions: [{ from: '', on: [1] }] }];
  expect(clusters.map((each) => allowsRandomFaults({ cluster: { ...NEW_CLUSTER, ...each } }))).toEqual([true, false, false, false]);
});
