/** The courses print a term in bold where they define it. */
import { sentenceWith } from '../../controls/search/matching-sentence.ts';
import { normalizeQuery } from '../../controls/search/terms.ts';

/** Bold words that label a paragraph or a button, and define nothing. */
const LABEL = /^(in the source|in flotilla|step by step|在源码中|在 flotilla 中)$/;

/** Ignores case, an article, a plural ending and final punctuation. */
export function termKey(term: string): string {
  return normalizeQuery(term)
    .toLowerCase()
    .replace(/^(the|an?) |s?[.:?]?$/g, '');
}

/** Returns the sentence that defines each bold term of a text, by the term's key. */
export function definitionsIn(markdown: string): ReadonlyMap<string, string> {
  const definitions = new Map<string, string>();
  for (const [bold, term = ''] of markdown.matchAll(/\*\*(.+?)\*\*/g)) {
    const key = termKey(term);
    if (!LABEL.test(key) && !definitions.has(key)) definitions.set(key, sentenceWith(markdown, bold));
  }
  return definitions;
}
