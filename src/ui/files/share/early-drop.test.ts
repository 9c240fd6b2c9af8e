import { expect, test, vi } from 'vitest';
import { keepDrops, takeDrop } from './early-drop.ts';

test('what is let fall before its reader is here stays for it, and the page stays open', () => {
  const listeners = new Map<string, (event: unknown) => void>();
  vi.stubGlobal('addEventListener', (type: string, listener: (event: unknown) => void) => listeners.set(type, listener));
  vi.stubGlobal('removeEventListener', (type: string) => listeners.delete(type));
  const file = { name: 'etcd.log' };
  const fall = (type: string, types: readonly string[]) => {
    const preventDefault = vi.fn();
    const dataTransfer = { types, items: [{ webkitGetAsEntry: () => null }], files: [file] };
    listeners.get(type)?.({ type, defaultPrevented: false, preventDefault, dataTransfer });
    return preventDefault.mock.calls.length;
  };
  keepDrops();
  expect(fall('drop', ['text/plain']), 'words belong to the field that they are dropped on').toBe(0);
  expect([fall('dragover', ['Files']), fall('drop', ['Files'])]).toEqual([1, 1]);
  expect([...(takeDrop()?.files ?? [])]).toEqual([file]);
  expect(takeDrop()).toBeUndefined();
  expect(listeners.size, 'its reader listens itself').toBe(0);
  vi.unstubAllGlobals();
});
