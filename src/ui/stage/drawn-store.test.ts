import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStore } from 'zustand';
import { ARRIVAL_TIME, arrival } from '../state/steps/arrival.ts';
import { createDrawnStore } from './drawn-store.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Every step but 9 delivers a message, whose id is the step's number. */
function stage() {
  const session = { store: createStore(() => ({ cursor: 1, head: 1, steppedFrom: null, playing: false, acts: 0 })) };
  const drawn = createDrawnStore(session, ({ cursor }) => (cursor === 9 ? undefined : { id: cursor }));
  return {
    change: session.store.setState,
    stepTo: (cursor) => session.store.setState((before) => ({ cursor, steppedFrom: before.cursor })),
    shown: () => ({ step: drawn.getState().cursor, arriving: arrival.get(session).flight?.id }),
  };
}

test('the drawing reaches a step only when its message has arrived', () => {
  const { change, stepTo, shown } = stage();
  stepTo(2);
  change({ head: 5 });
  vi.advanceTimersByTime(ARRIVAL_TIME - 1);
  expect(shown()).toEqual({ step: 1, arriving: 2 });
  vi.advanceTimersByTime(1);
  expect(shown()).toEqual({ step: 2 });
});

test('a further press finishes the movement, and takes its own step', () => {
  const { stepTo, shown } = stage();
  stepTo(2);
  vi.advanceTimersByTime(ARRIVAL_TIME / 2);
  stepTo(3);
  vi.advanceTimersByTime(ARRIVAL_TIME - 1);
  expect(shown()).toEqual({ step: 2, arriving: 3 });
});

test.each([
  ['a step back', { cursor: 1, steppedFrom: 2 }, 1],
  ['a jump', { cursor: 7, steppedFrom: null }, 7],
  ['a step without a message', { cursor: 9, steppedFrom: 2 }, 9],
  ['playback', { playing: true }, 2],
  ['a command', { acts: 1 }, 2],
])('%s is drawn at once', (_, state, step) => {
  const { change, stepTo, shown } = stage();
  stepTo(2);
  change(state);
  expect(shown()).toEqual({ step });
});
