import { expect, test } from 'vitest';
import { openingScenario } from '#scenario';
import { encodeLink } from './codec.ts';
import { decodeLink } from './decode-link.ts';
import { RUN_TITLE_LENGTH } from './title.ts';

const presets = () => openingScenario();
const titleIn = (link) => decodeLink(link, presets).value.title;

test('the link with a title keeps the form of 1.8.0', async () => {
  const link = '#calm-election?title=Lecture%205%3A%20faults%20%28%E6%95%85%E9%9A%9C%29&step=7';
  const content = { scenario: openingScenario(), step: 7, title: 'Lecture 5: faults (故障)' };
  expect(await encodeLink(content, presets)).toBe(link);
  expect(decodeLink(link, presets).value).toEqual(content);
});

test.each(['a+b &step=3 #x ?y=1', '100%20 "sure".', "<script>it's</script>"])('the title %s survives a mail', async (title) => {
  const link = await encodeLink({ scenario: openingScenario(), step: 7, title }, presets);
  expect(titleIn(`${link.replace('&', '&amp;')}).`)).toBe(title);
});

test('a title loses its invisible characters, and one that is too long is reported', () => {
  expect(titleIn('#calm-election?title=a%E2%80%AEb')).toBe('a b');
  expect(decodeLink(`#calm-election?title=${'x'.repeat(RUN_TITLE_LENGTH + 1)}`, presets).value.leftOut).toBe(true);
});

test('a title that has been encoded again is decoded again only if it would be too long otherwise', () => {
  const title = '第五讲：领导者崩溃之后的选举过程';
  const twice = encodeURIComponent(encodeURIComponent(title));
  expect(titleIn(`#calm-election?title=${twice}&step=60`)).toBe(title);
  expect(titleIn(`#calm-election?title=${encodeURIComponent(twice)}`)).toBe(title);
  const longest = '%20'.repeat(RUN_TITLE_LENGTH).slice(0, RUN_TITLE_LENGTH);
  expect(titleIn(`#calm-election?title=${encodeURIComponent(longest)}`)).toBe(longest);
  expect(decodeLink(`#calm-election?title=${twice.repeat(6)}`, presets).value).toMatchObject({ leftOut: true });
});
