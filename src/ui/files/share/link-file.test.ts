import { expect, test } from 'vitest';
import { decodeLink, FRAGMENT_LIMIT, presetScenario } from '#scenario';
import { linkInText } from './link-file.ts';

test.each([
  ['a Windows shortcut', '[InternetShortcut]\r\nURL=https://flotilla.example/#split-vote?step=3\r\n', '#split-vote?step=3'],
  ['a macOS shortcut', '<string>https://flotilla.example/#a?seed=1&amp;step=3</string>', '#a?seed=1&amp;step=3'],
  ['a message', 'Exercise #2: https://flotilla.example/#split-vote and so on', '#split-vote'],
  ['an empty file', '', undefined],
  ['a text', 'nothing here', undefined],
  ['a lonely sign', '# ', undefined],
  ['markup', '<img src=x onerror=alert(1)>', undefined],
  ['a picture with a link in it', '\u0089PNG\r\n\0#v1/AAAA', undefined],
])('the link in %s', (_name, text, fragment) => {
  expect(linkInText(text)).toBe(fragment);
});

test('a link of exactly the limit comes out of its file and opens; one character more comes out, and is told to be too long', () => {
  const fits = '#calm-election?step=5&x='.padEnd(FRAGMENT_LIMIT, 'x');
  const open = (fragment: string) => {
    const found = linkInText(`https://flotilla.example/?layout=lab${fragment}\n`);
    expect(found).toBe(fragment);
    return decodeLink(found ?? '', presetScenario);
  };
  expect(open(fits)).toMatchObject({ ok: true, value: { step: 5 } });
  expect(open(`${fits}x`)).toMatchObject({ ok: false, problem: { code: 'too-long' } });
});
