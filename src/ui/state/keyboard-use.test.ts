import { expect, onTestFinished, test, vi } from 'vitest';
import { isKeyboardInUse, watchKeyboardUse } from './keyboard-use.ts';

const MOUSE = { pointerType: 'mouse', width: 1, height: 1, pressure: 0.5 };
const CLICK = { pointerType: 'mouse', detail: 1, buttons: 0 };

function watch() {
  const listening = new AbortController();
  const target = new EventTarget();
  vi.stubGlobal('window', target);
  onTestFinished(() => void vi.unstubAllGlobals());
  watchKeyboardUse(listening.signal);
  return (type, fields) => target.dispatchEvent(Object.assign(new Event(type), fields));
}

test.each([
  ['Enter', undefined, { pointerType: '', detail: 0, buttons: 0 }, true],
  ['a screen reader in Chromium', { ...MOUSE, pressure: 0 }, { ...CLICK, buttons: 1 }, true],
  ['a screen reader in Firefox', { ...MOUSE, pointerType: '' }, { ...CLICK, pointerType: '' }, true],
  ['VoiceOver on a phone', { pointerType: 'touch', width: 0.33, height: 0.33, pressure: 0 }, CLICK, true],
  ['a mouse', MOUSE, CLICK, false],
  ['a mouse in Safari, which has no pressure', { ...MOUSE, pressure: 0 }, CLICK, false],
  ['a finger in Safari', { pointerType: 'touch', width: 40, height: 40, pressure: 0 }, { ...CLICK, buttons: 1 }, false],
  ['a finger of no size on Android', { pointerType: 'touch', width: 0, height: 0, pressure: 1 }, { ...CLICK, pointerType: 'touch' }, false],
])('a press by %s', (_name, press, click, isLikeKey) => {
  const send = watch();
  send(isLikeKey ? 'pointerdown' : 'keydown', MOUSE);
  if (press !== undefined) send('pointerdown', press);
  send('click', click);
  expect(isKeyboardInUse()).toBe(isLikeKey);
});
