import { afterEach, expect, test, vi } from 'vitest';
import { browserUpdates, offlineStore } from '../index.ts';

afterEach(() => {
  offlineStore.setState(offlineStore.getInitialState());
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
});

test('browserUpdates reports a waiting version once and loads it', () => {
  const [updates, listener, loadUpdate] = [browserUpdates(), vi.fn(), vi.fn()];
  const unsubscribe = updates.subscribe(listener);
  offlineStore.setState({ status: { type: 'ready' } });
  expect([updates.ready(), listener.mock.calls.length]).toEqual([false, 0]);
  offlineStore.setState({ loadUpdate });
  updates.load();
  expect([updates.ready(), listener.mock.calls.length, loadUpdate.mock.calls.length]).toEqual([true, 1, 1]);
  unsubscribe();
  offlineStore.setState({ loadUpdate: undefined });
  expect(listener).toHaveBeenCalledTimes(1);
});

test('without a waiting version, load reloads the page', () => {
  vi.stubGlobal('location', { reload: vi.fn() });
  browserUpdates().load();
  expect(location.reload).toHaveBeenCalledOnce();
});

test('browserUpdates starts the offline copy once', () => {
  vi.stubEnv('PROD', true);
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('document', { readyState: 'loading' });
  vi.stubGlobal('addEventListener', vi.fn());
  browserUpdates();
  browserUpdates();
  expect(offlineStore.getState().status).toEqual({ type: 'saving' });
  expect(addEventListener).toHaveBeenCalledOnce();
});
