/** The text of a slide: Markdown's paragraphs, lists, emphasis, code, and links within Flotilla. Everything else is shown as typed. */
import { Marked, type MarkedToken, type Token } from 'marked';
import { createContext, createElement, Fragment, type ReactNode, useContext, useMemo } from 'react';
import styles from './slides.module.css';

const disabled = (): undefined => undefined;
const MARKDOWN = new Marked({
  gfm: false,
  tokenizer: { html: disabled, tag: disabled, def: disabled, heading: disabled, lheading: disabled, blockquote: disabled, hr: disabled },
});

/** Deeper tokens are shown as typed. */
const MAX_DEPTH = 12;

const PageContext = createContext('');

function Link({ fragment, children }: { readonly fragment: string; readonly children: ReactNode }): ReactNode {
  return <a href={useContext(PageContext) + fragment}>{children}</a>;
}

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
      return token.href.startsWith('#') ? <Link fragment={token.href}>{renderAll(token.tokens, depth)}</Link> : token.raw;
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

/** `page` is the address of the page that links open; by default this one. */
export function SlideText({ text, page = '' }: { readonly text: string; readonly page?: string }): ReactNode {
  const content = useMemo(() => renderText(text), [text]);
  return (
    <div className={styles.text}>
      <PageContext value={page}>{content}</PageContext>
    </div>
  );
}
