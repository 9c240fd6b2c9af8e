/** Emphasis, code and links within a slide's text. A sign inside a word or a formula is not markup. */
import { createElement, Fragment, type ReactNode } from 'react';

/** Chinese has no spaces, so its characters do not count as parts of a word. */
const WORD = String.raw`\w\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}`;
const OPENS = String.raw`(?<![${WORD})\]*/])`;
/** Emphasis neither starts nor ends with a space, and does not end inside code. */
const EMPHASISED = '(?!\\s)(?:`[^`]*`|[^`])+?(?<![\\s\\\\])';
const URL_CHARACTER = String.raw`[\w#%&+,./:;=?@~!$-]`;

const MARKUP = new RegExp(
  [
    '\\\\(?<escaped>[!-/:-@[-`{-~])',
    '(?<!`)(?<ticks>`+)(?!`)(?<code>.+?)(?<!`)\\k<ticks>(?!`)',
    String.raw`(?<!!)\[(?<label>(?:[^[\]]|\[[^[\]]*\])+)\]\((?<target>(?:#|https://)(?:[^\s()]|\([^\s()]*\))+)\)`,
    String.raw`(?<url>https://(?:${URL_CHARACTER}|\(${URL_CHARACTER}*\))+(?<![,.:;?!]))`,
    String.raw`__\w+__`,
    String.raw`${OPENS}(?<double>\*\*|__)(?![*_]{2})(?<strong>${EMPHASISED})\k<double>(?!\*)`,
    String.raw`${OPENS}\*(?!\*)(?<starred>${EMPHASISED})(?<![^*]\*)\*(?![${WORD}*])`,
    String.raw`(?<![\p{L}\w)\]}])_(?!_)(?<underscored>${EMPHASISED})_(?![\p{L}\w])`,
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

function renderMarkup(groups: Partial<Record<string, string>>, page: string | undefined): ReactNode {
  const { escaped, code, strong, underscored, starred: emphasised = underscored, label = '', url, target = url } = groups;
  if (code !== undefined) return <code>{code}</code>;
  if (strong !== undefined) return <strong>{renderInline(strong, page)}</strong>;
  if (emphasised !== undefined) return <em>{renderInline(emphasised, page)}</em>;
  if (target === undefined || page === undefined) return escaped;
  const attributes = target.startsWith('#') ? { href: page + target } : { href: target, target: '_blank', rel: 'noreferrer' };
  return <a {...attributes}>{url ?? renderInline(label, undefined)}</a>;
}
