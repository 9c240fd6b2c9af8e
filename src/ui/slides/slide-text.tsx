/** The text of a slide: Markdown's paragraphs, lists, emphasis, code, and links within Flotilla. Everything else is shown as typed. */
import { Marked, type MarkedToken, type Token } from 'marked';
import { createElement, Fragment, type ReactNode, useMemo } from 'react';
import styles from './slides.module.css';

const disabled = (): undefined => undefined;
const MARKDOWN = new Marked({
  gfm: false,
  tokenizer: { html: disabled, tag: disabled, def: disabled, heading: disabled, lheading: disabled, blockquote: disabled, hr: disabled },
});

/** Deeper tokens are shown as typed. */
const MAX_DEPTH = 12;

function renderAll(tokens: readonly Token[], depth: number): ReactNode {
  return createElement(Fragment, null, ...tokens.map((token) => (depth > MAX_DEPTH ? token.raw : render(token as MarkedToken, depth + 1))));
}

function render(token: MarkedToken, depth: number): ReactNode {
  switch (token.type) {
    case 'space':
      return null;
    case 'paragraph':
      return <p>{renderAll(token.tokens, depth)}</p>;
    case 'list':
      return token.ordered ? (
        <ol start={Number(token.start)}>{renderAll(token.items, depth)}</ol>
      ) : (
        <ul>{renderAll(token.items, depth)}</ul>
      );
    case 'list_item':
      return <li>{renderAll(token.tokens, depth)}</li>;
    case 'strong':
    case 'em':
      return createElement(token.type, null, renderAll(token.tokens, depth));
    case 'code':
      return <pre>{token.text}</pre>;
    case 'codespan':
      return <code>{token.text}</code>;
    case 'link':
      return token.href.startsWith('#') ? <a href={token.href}>{renderAll(token.tokens, depth)}</a> : token.raw;
    case 'escape':
      return token.text;
    case 'text':
      return token.tokens === undefined ? token.raw : renderAll(token.tokens, depth);
    default:
      return token.raw;
  }
}

function renderText(text: string): ReactNode {
  try {
    return renderAll(MARKDOWN.lexer(text), 0);
  } catch {
    // Hundreds of nested lists exhaust the parser's stack.
    return text;
  }
}

export function SlideText({ text }: { readonly text: string }): ReactNode {
  const content = useMemo(() => renderText(text), [text]);
  return <div className={styles.text}>{content}</div>;
}
