/** Emphasis, code and links within a slide's text. A sign inside a word or a formula is not markup. */
import { createElement, Fragment, type ReactNode } from 'react';

/** Chinese has no spaces, so its characters do not count as parts of a word. */
const WORD = String.raw`\w\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}`;
const OPENS = String.raw`(?<![${WORD})\]*/])`;
/** Emphasis neither starts nor ends with a space, and does not end inside code. */
const EMPHASISED = '(?!\\s)(?:`[^`]*`|[^`])+?(?<![\\s\\\\])';
/** The second star of `*non*voting` or `*n*th`. That of `2*f` or `a*b` multiplies. */
const STAR_IN_WORD = String.raw`(?<=\p{L}{2}|(?<!\w)\*\p{L})\*\p{L}`;
const STARRED = String.raw`(?!\s)(?:\x60[^\x60]*\x60|(?!${STAR_IN_WORD})[^\x60])+?(?<![\s\\])`;
/** After a slash or a bracket, signs must enclose words, unlike those of a file pattern or of `(n-1)*(f+1)*2`. */
const enclosed = (sign: string, group: string): string =>
  String.raw`(?<=[/)\]])${sign}(?=[\p{L}\d\x60"“])(?<${group}>(?:\x60[^\x60]*\x60|[^\x60*])+?)(?<![\s\\/])${sign}(?![${WORD}*(])`;

/** A sentence may continue without a space after a host or a file's extension. */
const SENTENCE_RESUMES = String.raw`(?=[\p{sc=Han}'’*[|])(?<=//[\w.:-]*\w|\.(?:pdf|html?|md))`;
const URL_CHARACTER = String.raw`(?:(?!${SENTENCE_RESUMES})[\p{L}\p{M}\p{N}\p{So}_#%&+,./:;=?@~!$'’*|^–·-])`;
const URL_PART = String.raw`${URL_CHARACTER}|(?!${SENTENCE_RESUMES})[([{]${URL_CHARACTER}*[)\]}]`;
/** An address ends before closing punctuation. If it seems to go on after a backslash or an open bracket, none of it is linked. */
const ADDRESS = String.raw`https://(?!(?:${URL_PART})*(?:\\\S|[([{]${URL_CHARACTER}+(?:[([{]|$)))(?:${URL_PART})+(?<![,.:;?!'’*|–·])`;

/** The title of a link to a rule whose story the presenter's keys leave out. */
const OPTIONAL_STORY = String.raw`(?<optional>(?<=\(#rule-[^\s()]+) "optional")`;

const MARKUP = new RegExp(
  [
    '\\\\(?<escaped>[!-/:-@[-`{-~])',
    '(?<!`)(?<ticks>`+)(?!`)(?<code>.+?)(?<!`)\\k<ticks>(?!`)',
    String.raw`(?<!!)\[(?<label>(?:[^[\]]|\[[^[\]]*\])+)\]\((?<target>(?:#|https://)(?:[^\s()]|\([^\s()]*\))+)${OPTIONAL_STORY}?\)`,
    `(?<url>${ADDRESS})`,
    String.raw`__\w+__`,
    String.raw`${OPENS}(?<double>\*\*|__)(?![*_]{2})(?<strong>${EMPHASISED})\k<double>(?!\*)`,
    String.raw`${OPENS}\*(?!\*)(?<starred>${STARRED})(?<![^*]\*)\*(?![${WORD}*])`,
    String.raw`(?<![\p{L}\w)\]}])_(?!_)(?<underscored>${EMPHASISED})_(?![\p{L}\w])`,
    enclosed(String.raw`\*\*`, 'strongAfterSign'),
    enclosed('__', 'underscoredAfterSign'),
    enclosed(String.raw`\*`, 'starredAfterSign'),
  ].join('|'),
  'gsu',
);

/** `page` is the address that precedes a link's fragment. Without it, as inside a link, links stay text. */
export function renderInline(typed: string, page: string | undefined): ReactNode {
  // PowerPoint pastes a line break as a vertical tab.
  const text = typed.replace(/[\v\f\u2028]/g, '\n');
  const parts: ReactNode[] = [];
  let end = 0;
  for (const match of text.matchAll(MARKUP)) {
    parts.push(text.slice(end, match.index), renderMarkup(match.groups ?? {}, page) ?? match[0]);
    end = match.index + match[0].length;
  }
  return createElement(Fragment, null, ...parts, text.slice(end));
}

export interface SlideLink {
  readonly target: string;
  readonly isOptional: boolean;
}

/** Returns the `[label](target)` links in a text, in order. Code contains no links. */
export function linksIn(text: string): readonly SlideLink[] {
  return [...text.matchAll(MARKUP)].flatMap(({ groups: { target, optional, strong, starred, underscored } = {} }) =>
    target === undefined ? linksIn(strong ?? starred ?? underscored ?? '') : [{ target, isOptional: optional !== undefined }],
  );
}

function renderMarkup(groups: Partial<Record<string, string>>, page: string | undefined): ReactNode {
  const { escaped, code, label = '', url, target = url } = groups;
  const strong = groups.strong ?? groups.strongAfterSign ?? groups.underscoredAfterSign;
  const emphasised = groups.starred ?? groups.underscored ?? groups.starredAfterSign;
  if (code !== undefined) return <code>{code}</code>;
  if (strong !== undefined) return <strong>{renderInline(strong, page)}</strong>;
  if (emphasised !== undefined) return <em>{renderInline(emphasised, page)}</em>;
  if (target === undefined || page === undefined) return escaped;
  const attributes = target.startsWith('#') ? { href: page + target } : { href: target, target: '_blank', rel: 'noreferrer' };
  return <a {...attributes}>{url ?? renderInline(label, undefined)}</a>;
}
