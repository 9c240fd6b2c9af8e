/**
 * All corrections of pptxgenjs's output. Each names the library's issue, or the rule of ECMA-376 that it answers.
 * `notesMasterIdLst` stays where the library puts it, against the schema's order, because its source says that PowerPoint warns otherwise.
 */

type Parts = Readonly<Record<string, Uint8Array>>;

const SLIDE = /^ppt\/slides\/slide\d+\.xml$/;
const SHAPES = /^ppt\/(?:slides|slideLayouts)\/\w+\.xml$/;
const [THEME, NOTES_THEME] = ['ppt/theme/theme1.xml', 'ppt/theme/theme2.xml'];

interface Deck {
  readonly parts: Parts;
  /** A BCP 47 tag. */
  readonly language: string;
  /** The names of the title layout's part, and of the slide that uses it. */
  readonly titleParts: readonly string[];
}

type Correction = readonly [part: RegExp, correct: (xml: string, deck: Deck, name: string) => string];

const CORRECTIONS: readonly Correction[] = [
  // PptxGenJS issue 1444: one slide master is declared for each slide, but only the first is written.
  [
    /^\[Content_Types]/,
    (xml, { parts }) => xml.replace(/<Override PartName="\/([^"]+)"[^>]*>/g, (entry, name) => (name in parts ? entry : '')),
  ],
  // Part 1, Theme Part: a theme belongs to one master, but the notes master shares that of the slides.
  [/^ppt\/notesMasters\/_rels\//, (xml) => xml.replace('theme1.xml', 'theme2.xml')],
  [
    /^\[Content_Types]/,
    (xml) => xml.replace(/<Override PartName="\/ppt\/theme\/theme1\.xml"[^>]*>/, (entry) => entry + entry.replace(THEME, NOTES_THEME)),
  ],
  // CT_TextParagraph has at most one `pPr`, before its runs. The library repeats it before each run.
  [SLIDE, (xml) => xml.replace(/(?<=<\/a:r>)<a:pPr[^>]*(?:\/>|(?<!\/)>.*?<\/a:pPr>)/g, '')],
  // ST_DrawingElementId is unique within a slide. The library can give a table the id of another shape.
  [SLIDE, withUniqueIds],
  // CT_LineProperties without a fill leaves the outline to the program. The library writes one for each text box.
  [SHAPES, (xml) => xml.replaceAll('<a:ln></a:ln>', '')],
  // CT_TableProperties marks the header row, which screen readers need. The library has no option for it.
  [SLIDE, (xml) => xml.replaceAll('<a:tblPr/>', '<a:tblPr firstRow="1"/>')],
  // ST_PlaceholderType has `ctrTitle` for a title slide. The library knows only `title`.
  [SHAPES, (xml, { titleParts }, name) => (titleParts.includes(name) ? xml.replace('type="title"', 'type="ctrTitle"') : xml)],
  // CT_TextCharacterProperties names the language of a run. The library writes en-US for all notes.
  [/^ppt\/notesSlides\/\w+\.xml$/, (xml, { language }) => xml.replace(/(?<=<a:(?:rPr|endParaRPr) lang=")en-US/g, language)],
  // Part 2: the target of a relationship is a URI, whose characters RFC 3986 limits. The library only escapes it for XML.
  [/^ppt\/slides\/_rels\//, (xml) => xml.replace(/(?<=Target=")[^"]*(?=" TargetMode="External")/g, percentEncoded)],
];

function withUniqueIds(xml: string): string {
  let id = 0;
  return xml.replace(/(?<=<p:cNvPr id=")\d+/g, () => `${++id}`);
}

const ESCAPED: Readonly<Record<string, string>> = { '&quot;': '"', '&lt;': '<', '&gt;': '>' };

function percentEncoded(target: string): string {
  const encoded = target.replace(/&quot;|&lt;|&gt;|%(?![\da-f]{2})|[^\w\-.~:/?#@!$&'()*+,;=%[\]]/giu, (found) =>
    encodeURIComponent(ESCAPED[found] ?? found),
  );
  // Brackets may only enclose an IPv6 host, and only the first # begins the fragment.
  return encoded.replace(/(?<=^\w+:\/\/[^/]*\/.*)[[\]]|(?<=#.*)#/g, encodeURIComponent);
}

/** `written` has the files of the package by their names. `titleLayout` is the name of the layout of the title slide. */
export function repaired(written: Parts, language: string, titleLayout: string): Parts {
  const files = Object.entries({ ...written, [NOTES_THEME]: written[THEME] as Uint8Array }).filter(([name]) => !name.endsWith('/'));
  const xmlOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);
  const containing = (pattern: RegExp, text: string): readonly string[] =>
    files.flatMap(([name, bytes]) => (pattern.test(name) && xmlOf(bytes).includes(text) ? name : []));
  const [layout = ''] = containing(/^ppt\/slideLayouts\/\w+\.xml$/, `<p:cSld name="${titleLayout}"`);
  const slides = containing(/^ppt\/slides\/_rels\//, layout.replace('ppt', '..')).map((name) => name.replace(/_rels\/|\.rels$/g, ''));
  const deck = { parts: written, language, titleParts: [layout, ...slides] };
  const entries = files.map(([name, bytes]) => {
    const corrections = CORRECTIONS.filter(([part]) => part.test(name));
    if (corrections.length === 0) return [name, bytes];
    return [name, new TextEncoder().encode(corrections.reduce((xml, [, correct]) => correct(xml, deck, name), xmlOf(bytes)))];
  });
  return Object.fromEntries(entries);
}
