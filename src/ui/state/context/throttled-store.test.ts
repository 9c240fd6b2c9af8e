import { expect, test } from 'vitest';
import { createStore } from 'zustand';
import type { SessionState } from '#session';
import { throttlePlayback } from './throttled-store.ts';

function playing() {
  const source = createStore(() => ({ playing: true, cursor: 0, head: 50, selection: null }) as SessionState);
  const requests: ((millis: number) => void)[] = [];
  const copy = throttlePlayback(source, (callback) => requests.push(callback));
  const shown: number[] = [];
  copy.subscribe((state) => shown.push(state.cursor));
  let millis = 0;
  const drawFrame = () => {
    millis += 20;
    for (const callback of requests.splice(0)) callback(millis);
  };
  return { source, copy, shown, requests, drawFrame };
}

test('playback is published at once, then with the first event after 100 ms, and its last position is not lost', () => {
  const { source, shown, requests, drawFrame } = playing();
  for (let frame = 1; frame <= 30; frame++) {
    if (frame <= 15) source.setState({ cursor: frame });
    drawFrame();
  }
  expect(shown).toEqual([1, 7, 13, 15]);
  expect(requests).toEqual([]);
});

test.each<Partial<SessionState>>([{ playing: false }, { selection: { type: 'node', node: 1 } }, { cursor: 0 }, { head: 2 }])(
  'the change %j is published at once',
  (change) => {
    const { source, copy } = playing();
    source.setState({ cursor: 1 });
    source.setState({ cursor: 2 });
    expect(copy.getState().cursor).toBe(1);
    source.setState(change);
    expect(copy.getState()).toBe(source.getState());
  },
);

test('every step is published while paused', () => {
  const { source, shown } = playing();
  source.setState({ playing: false });
  for (const cursor of [1, 2, 3]) source.setState({ cursor });
  expect(shown).toEqual([0, 1, 2, 3]);
});

test('a pause ends the requests for animation frames', () => {
  const { source, requests, drawFrame } = playing();
  source.setState({ cursor: 1 });
  source.setState({ playing: false });
  drawFrame();
  expect(requests).toEqual([]);
});
