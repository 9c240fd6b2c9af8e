/** A key goes to the focused control, else to the screen, else to a shortcut. Esc closes the top of one stack. */
import { afterAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { addEscapeEntry } from '../../controls/escape-stack.ts';
import { noteFocus } from '../../controls/focused-control.ts';
import { goesToScreenFirst, routeKey, setScreenKeys } from '../../controls/screen-keys.ts';
import { shortcutOf } from './shortcut-of.ts';

/** Node has no DOM. This element matches the listed selectors, and has an ancestor that matches `within`. */
class FakeElement {
  dataset = {};

  constructor(selectors, properties = {}) {
    Object.assign(this, { selectors }, properties);
  }

  matches(list) {
    return list.split(', ').some((selector) => this.selectors.includes(selector));
  }

  closest(list) {
    return list.split(', ').includes(this.within) ? this : null;
  }

  blur() {}
}
class FakeInput extends FakeElement {}
class FakeSelect extends FakeElement {}
class FakeTextArea extends FakeElement {}

const TABBED = ':focus-visible';
const FOCUS = {
  'the page': new FakeElement(['body', TABBED]),
  'a button': new FakeElement(['button', TABBED]),
  'a clicked button': new FakeElement(['button']),
  'a summary': new FakeElement(['summary', TABBED]),
  'a slider': new FakeInput(['input', TABBED], { type: 'range' }),
  'a text field': new FakeInput(['input', TABBED], { type: 'text' }),
  'a text area': new FakeTextArea(['textarea', TABBED]),
  'a list': new FakeSelect(['select', TABBED]),
  'the code editor': new FakeElement(['div', TABBED], { dataset: { codeEditor: '' } }),
  'an open menu': new FakeElement(['button', TABBED], { within: '[popover][role="dialog"]' }),
  'a context menu': new FakeElement(['button', TABBED], { within: '[role="menu"]' }),
};

function setDialogOpen(isOpen) {
  vi.stubGlobal('document', { querySelector: (selector) => (isOpen && selector === 'dialog[open]' ? {} : null) });
}

beforeEach(() => {
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('navigator', { platform: 'Linux' });
  vi.stubGlobal('Element', FakeElement);
  vi.stubGlobal('HTMLElement', FakeElement);
  vi.stubGlobal('HTMLInputElement', FakeInput);
  vi.stubGlobal('HTMLSelectElement', FakeSelect);
  vi.stubGlobal('HTMLTextAreaElement', FakeTextArea);
  setDialogOpen(false);
});

afterAll(() => void vi.unstubAllGlobals());

/** `isClaimed`: a custom control has already called `preventDefault`. */
function keyEvent(key, { isClaimed = false, ...properties } = {}) {
  const event = Object.assign(new Event('keydown', { cancelable: true }), { key, code: '' }, properties);
  if (isClaimed) event.preventDefault();
  return event;
}

describe('a key', () => {
  /** The screen uses →, Space and Esc, reserves Page Down, and leaves ← to the browser. */
  function openScreen(onKey = () => {}) {
    const effects = { ArrowRight: onKey, ' ': onKey, Escape: onKey, PageDown: onKey, z: onKey, ArrowLeft: 'browser' };
    const close = setScreenKeys({ current: { effectOf: ({ key }) => effects[key], reserved: ['PageDown'] } });
    onTestFinished(close);
    return close;
  }

  function keyOn(focus, key, properties) {
    noteFocus({ target: FOCUS[focus] });
    return Object.defineProperty(keyEvent(key, properties), 'target', { value: FOCUS[focus] });
  }

  /** Returns everything that acts on the key. With none, the key is left to the focused control. */
  function receiversOf(event, hasScreen = true) {
    const receivers = [];
    const close = openScreen(() => receivers.push('screen'));
    if (!hasScreen) close();
    routeKey(event, () => shortcutOf(event) && receivers.push('shortcut'));
    return receivers.join(' and ') || 'control';
  }

  test.each([
    ['ArrowRight', 'the page', 'screen'],
    ['k', 'the page', 'shortcut'],
    ['ArrowLeft', 'the page', 'control'],
    ['Escape', 'the page', 'control'],
    ['ArrowRight', 'a button', 'screen'],
    [' ', 'a button', 'control'],
    [' ', 'a summary', 'control'],
    [' ', 'a clicked button', 'screen'],
    ['ArrowRight', 'a slider', 'control'],
    ['End', 'a slider', 'control'],
    ['k', 'a slider', 'shortcut'],
    ['ArrowRight', 'an open menu', 'control'],
    ['k', 'an open menu', 'shortcut'],
    ['k', 'a context menu', 'control'],
    ['ArrowRight', 'a text field', 'control'],
    ['k', 'a text field', 'control'],
    ['k', 'a text area', 'control'],
    ['k', 'a list', 'control'],
    ['k', 'the code editor', 'control'],
    ['PageDown', 'a text field', 'screen'],
    ['PageDown', 'a context menu', 'screen'],
  ])('%j on %s goes to the %s', (key, focus, receiver) => {
    expect(receiversOf(keyOn(focus, key))).toBe(receiver);
  });

  test.each([
    ['Ctrl+Z passes the screen', 'the page', 'z', { ctrlKey: true }, 'shortcut'],
    ['Ctrl+Z stays in a text field', 'a text field', 'z', { ctrlKey: true }, 'control'],
    ['Alt+L leaves a text field', 'a text field', 'l', { altKey: true, code: 'KeyL' }, 'shortcut'],
    ['Alt+L stays in a text field if it types a character', 'a text field', '¬', { altKey: true, code: 'KeyL' }, 'control'],
    ['a key that a custom control has claimed goes no further', 'the page', 'ArrowRight', { isClaimed: true }, 'control'],
  ])('%s', (_name, focus, key, properties, receiver) => {
    expect(receiversOf(keyOn(focus, key, properties))).toBe(receiver);
  });

  test.each(['ArrowRight', 'PageDown', 'k'])('%s stays in an open dialog', (key) => {
    setDialogOpen(true);
    expect(receiversOf(keyOn('a button', key))).toBe('control');
  });

  test.each(['ArrowRight', 'ArrowLeft', ' '])('%j is a shortcut once the screen has closed', (key) => {
    expect(receiversOf(keyOn('the page', key), false)).toBe('shortcut');
  });

  test.each([
    ['ArrowRight', 'a button', false],
    ['ArrowRight', 'a clicked button', true],
    ['PageDown', 'a button', true],
  ])('%s on %s reaches the screen before a custom control: %s', (key, focus, isFirst) => {
    openScreen();
    expect(goesToScreenFirst(keyOn(focus, key))).toBe(isFirst);
  });
});

describe('Esc', () => {
  /** Mounts entries such as `panel` or `panel 2`, and returns a function that presses a key and returns what it closed. */
  function mount(names) {
    const closed = [];
    for (const name of names) {
      const entry = { layer: name.split(' ')[0], close: () => closed.push(name), isOpen: () => !closed.includes(name) };
      onTestFinished(addEscapeEntry({ current: entry }));
    }
    return (key = 'Escape', properties = {}) => {
      const before = closed.length;
      window.dispatchEvent(keyEvent(key, properties));
      return closed.slice(before).join(' and ') || 'nothing';
    };
  }

  const ORDER = ['menu', 'overlay', 'text-field', 'tool', 'inside', 'selection', 'panel', 'screen', 'focus'];

  test.each([
    ['mounted from the top', ORDER, ORDER],
    ['mounted from the bottom', ORDER.toReversed(), ORDER],
    ['of one layer, the latest first', ['panel 1', 'screen', 'panel 2'], ['panel 2', 'panel 1', 'screen']],
  ])('closes one entry at a time: %s', (_name, mounted, order) => {
    const press = mount(mounted);
    expect([...order.map(() => press()), press()]).toEqual([...order, 'nothing']);
  });

  test.each([
    ['another key', 'Enter', {}],
    ['Esc that is held down', 'Escape', { repeat: true }],
    ['Esc that a control has used', 'Escape', { isClaimed: true }],
  ])('%s closes nothing', (_name, key, properties) => {
    expect(mount(['panel'])(key, properties)).toBe('nothing');
  });

  test('closes a menu in a dialog, and leaves the dialog to the browser', () => {
    setDialogOpen(true);
    const press = mount(['screen', 'panel', 'menu']);
    expect([press(), press()]).toEqual(['menu', 'nothing']);
  });
});
