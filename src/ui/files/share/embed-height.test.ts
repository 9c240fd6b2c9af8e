import { expect, test } from 'vitest';
import { embedHtml } from './embed-html.ts';

test.each([
  ['#leader-crash?step=83', 480],
  ['#leader-crash?versus=without+3&step=83', 720],
  ['#rule-one-vote', 720],
])('the embed of %s is %i pixels high', (fragment, height) => {
  expect(embedHtml(`https://example.org/${fragment}`, 'A run')).toContain(`height="${height}"`);
});
