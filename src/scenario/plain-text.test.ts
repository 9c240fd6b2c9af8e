import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isPlain, plainOf } from './plain-text.ts';

test.each([
  ['a tag', 'a\u{e0041}'],
  ['a Hangul filler', 'a\u3164'],
  ['a soft hyphen', 'a\u00ad'],
  ['a grapheme joiner', 'a\u034f'],
  ['a digit shape', 'a\u206a'],
  ['an annotation', 'a\ufff9'],
  ['a blank braille cell', 'a\u2800'],
  ['half a letter', 'a\ud83d'],
  ['a variation that nothing varies', 'a\ufe0f'],
  ['a change of the writing direction', 'a\u202eb'],
  ['a joiner in a Latin word', 'a\u200db'],
  ['a row of joiners', 'م\u200c\u200cم'],
  ['a direction mark in a Latin word', 'a\u200fb'],
  ['a line end', 'a\u2028b'],
  ['sixty accents', `a${'\u0301'.repeat(60)}`],
])('%s is refused, and taken out of what a person types', (_name, text) => {
  expect([isPlain(text), isPlain(plainOf(text))]).toEqual([false, true]);
});

test.each(['put x = 1', '领导者 全角　空格', 'Việt', 'e\u0301', 'שָׁלוֹם', '❤️ 🚢', ''])('%j stays as it is', (text) => {
  expect([isPlain(text), plainOf(text)]).toEqual([true, text]);
});

test.each([
  ['Persian', 'می\u200cخواهم'],
  ['Hindi', 'क्\u200dष'],
  ['Malayalam', 'അവന്\u200d'],
  ['Khmer', 'ខ្ញុំ\u200bស្រលាញ់'],
  ['Hebrew with a direction mark', 'שלום\u200f!'],
  ['Mongolian', 'ᠬᠠᠷ\u180eᠠ'],
  ['a Japanese name', '葛\u{e0100}城'],
  ['the flag of Wales', '🏴\u{e0067}\u{e0062}\u{e0077}\u{e006c}\u{e0073}\u{e007f}'],
])('%s keeps the invisible characters of its spelling', (_name, text) => {
  expect([isPlain(text), plainOf(text)]).toEqual([true, text]);
});

test('whatever is typed can be read again from a link', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (text) => {
      expect(isPlain(plainOf(text))).toBe(true);
    }),
  );
});
