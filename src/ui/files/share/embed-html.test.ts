import { expect, test } from 'vitest';
import { embedAddress, embedHtml, oembedJson } from './embed-html.ts';

const LINK = 'https://example.org/lab/?other=1&lang=zh#figure-8?step=120';

test('the element shows the moment in the reader’s language, and nothing in a title ends it early', () => {
  const html = embedHtml(LINK, '"><b>');
  expect(html).toContain('src="https://example.org/lab/?embed=1&amp;lang=zh#figure-8?step=120"');
  expect(html).toContain('title="&quot;&gt;&lt;b&gt;"');
  expect(html.match(/[<>]/g)).toHaveLength(4);
});

test('the oEmbed answer has all that the type `rich` must have, with the same element', () => {
  const title = 'Flotilla: "Figure 8"';
  expect(JSON.parse(oembedJson(LINK, title))).toEqual({
    version: '1.0',
    type: 'rich',
    title,
    provider_name: 'Flotilla',
    provider_url: 'https://example.org/lab/',
    html: embedHtml(LINK, title),
    width: 640,
    height: 480,
  });
});

test('the embed code keeps the message names of the link', () => {
  expect(embedHtml('https://example.org/?names=etcd#figure-8', 'Figure 8')).toContain('&amp;names=etcd#figure-8"');
});

test('the lesson of a link applies to its embed, which is then higher, but its panels do not', () => {
  const html = embedHtml('https://example.org/?layout=lab&tab=leader&lesson=lessons%2F04-log#figure-8', 'Title');
  expect(html).toContain('?embed=1&amp;lesson=lessons%2F04-log#figure-8"');
  expect(html).toContain('height="720"');
});

test('the choices of an author become parameters', () => {
  expect(embedAddress(LINK, { act: true, views: false, from: 0, to: 150 })).toBe(
    'https://example.org/lab/?embed=1&controls=step,scrub,play,act&views=off&from=0&to=150&lang=zh#figure-8?step=120',
  );
  expect(embedAddress(LINK, { act: false, views: true })).toBe('https://example.org/lab/?embed=1&lang=zh#figure-8?step=120');
});
