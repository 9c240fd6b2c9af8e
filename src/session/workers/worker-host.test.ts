import { expose } from 'comlink';
import { afterEach, expect, test, vi } from 'vitest';
import type { NodeInput } from '#node';
import { DEFAULT_SETUP, nodeConfig } from '#sim';
import { WorkerHost } from './worker-host.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Workers that need so many milliseconds for each input, by a clock that goes on only while they work. */
function slowWorkers(millis: number): void {
  const replay = (inputs: readonly NodeInput[]) => {
    vi.advanceTimersByTime(millis * inputs.length);
    return { done: inputs.length };
  };
  const start = () => {
    const { port1, port2 } = new MessageChannel();
    expose({ open: () => undefined, replay }, port2 as never);
    return Object.assign(port1, { terminate: () => port1.close() });
  };
  vi.stubGlobal(
    'Worker',
    vi.fn().mockImplementation(function worker() {
      return start();
    }),
  );
}

test('a long past takes a worker longer than anybody waits for an answer, and it is made all the same; one that says nothing is given up', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const past = Array.from({ length: 1_000 }, (): NodeInput => ({ type: 'tick', ticks: 1 }));
  const troubles: string[] = [];
  const begun = async (millis: number) => {
    slowWorkers(millis);
    const host = new WorkerHost(nodeConfig(DEFAULT_SETUP, 1), null, 10_000, (trouble) => troubles.push(trouble));
    const isMade = await host.begin(past);
    host.close();
    return isMade;
  };
  expect([await begun(40), troubles]).toEqual([true, []]);
  expect([await begun(10_000), troubles]).toEqual([false, ['machine-silent']]);
});

test('a worker closes its database before it is terminated', async () => {
  const calls = [];
  vi.stubGlobal(
    'Worker',
    vi.fn().mockImplementation(function worker() {
      const { port1, port2 } = new MessageChannel();
      expose({ open: () => undefined, exportFiles: () => new Map(), close: () => void calls.push('close') }, port2);
      const terminate = () => {
        calls.push('terminate');
        port1.close();
      };
      return Object.assign(port1, { terminate });
    }),
  );
  await new WorkerHost(nodeConfig(DEFAULT_SETUP, 1), 'database', undefined, () => {}).files();
  await expect.poll(() => calls).toEqual(['close', 'terminate']);
});
