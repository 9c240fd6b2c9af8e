import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  vi.resetModules();
});

test.each([
  [10_000, 13_000],
  [600_000, 60_000],
])('if playback lasts %i ms, the offline copy starts after %i ms', async (playback, start) => {
  vi.resetModules();
  const { holdBackgroundWork } = await import('../idle.ts');
  const { Part } = await import('../part.ts');
  const { startOfflineCopy } = await import('./start.ts');
  const prefetch = vi.spyOn(Part.prototype, 'prefetch').mockReturnValue(new Promise(() => {}));
  vi.useFakeTimers();
  vi.stubEnv('PROD', true);
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('document', { readyState: 'complete' });
  startOfflineCopy();
  setTimeout(holdBackgroundWork(), playback);
  await vi.advanceTimersByTimeAsync(start - 1);
  expect(prefetch).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(prefetch).toHaveBeenCalledOnce();
});

test('playback holds a copy that has started, but only in the first minute', async () => {
  const { holdBackgroundWork } = await import('../idle.ts');
  const { Part } = await import('../part.ts');
  const { startOfflineCopy } = await import('./start.ts');
  vi.spyOn(Part.prototype, 'prefetch').mockReturnValue(new Promise(() => {}));
  const postMessage = vi.fn();
  const requestsIn = async (millis) => {
    postMessage.mockClear();
    await vi.advanceTimersByTimeAsync(millis);
    return postMessage.mock.calls.flat();
  };
  vi.useFakeTimers();
  vi.stubEnv('PROD', true);
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('document', { readyState: 'complete' });
  vi.stubGlobal('navigator', { serviceWorker: { controller: null, getRegistration: async () => ({ installing: { postMessage } }) } });
  startOfflineCopy();
  expect(await requestsIn(5_000)).toEqual([]);
  holdBackgroundWork();
  expect(await requestsIn(1)).toEqual(['hold the copy']);
  expect((await requestsIn(55_000)).length).toBeGreaterThan(100);
  expect(await requestsIn(5_000)).toEqual([]);
});
