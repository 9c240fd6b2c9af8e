/**
 * A small page for each scenario. What stands after the # of a link never reaches a server, so a chat that is sent such a link sees one page for
 * all of them; these have the title, the summary and the picture of one scenario, and lead to it.
 */
import { PRESETS, presetSketch, presetWords } from '#scenario';
import { ringOf } from '#view/library';
import { LANGUAGES } from '#view/text';
import { previewPicture } from './preview-picture.ts';
import { type Preview, tagsOf } from './preview-tags.ts';

export interface Asset {
  readonly fileName: string;
  readonly source: string | Buffer;
}

/** Chats want whole addresses; `site` is empty where the build does not know its own. */
export function previewPages(site: string): readonly Asset[] {
  const pictures = new Map<string, Buffer>();
  return PRESETS.flatMap(({ id }) => {
    const sketch = presetSketch(id);
    if (sketch === undefined) return [];
    const image = `${site === '' ? '' : `${site}s/`}${id}.png`;
    const pages = LANGUAGES.map((language) => {
      const { title = '', summary = '' } = presetWords(id, language) ?? {};
      const preview = { title: `${title} · Flotilla`, description: summary, image };
      return { fileName: language === 'en' ? `s/${id}.html` : `s/${id}.${language}.html`, source: pageOf(id, language, preview) };
    });
    // Many are alike.
    const key = JSON.stringify(sketch);
    const picture = pictures.get(key) ?? previewPicture(ringOf(sketch));
    pictures.set(key, picture);
    return [...pages, { fileName: `s/${id}.png`, source: picture }];
  });
}

function pageOf(id: string, language: string, preview: Preview): string {
  const tags = tagsOf(preview).map(
    (attributes) =>
      `<meta ${Object.entries(attributes)
        .map(([name, value]) => `${name}="${escaped(value)}"`)
        .join(' ')} />`,
  );
  const policy = "default-src 'none'; script-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'";
  return `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${policy}" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${escaped(preview.title)}</title>
    <meta name="description" content="${escaped(preview.description)}" />
    ${tags.join('\n    ')}
    <script src="../preview.js" defer></script>
  </head>
  <body>
    <h1><a href="../#${id}">${escaped(preview.title)}</a></h1>
    <p>${escaped(preview.description)}</p>
  </body>
</html>
`;
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
