/** Searches the manual as the reader types. The library and the text load with the first key. */
import { createSearch } from './search-index.js';

const field = document.getElementById('search');
const results = document.getElementById('results');
const MAX_RESULTS = 20;
/** Characters of an excerpt before and after the first match. */
const BEFORE = 60;
const AFTER = 140;

let loading;

async function loadIndex() {
  const [{ default: MiniSearch }, { sections }] = await Promise.all([import('./minisearch.js'), import('./sections.js')]);
  return createSearch(MiniSearch, sections);
}

function element(name, ...children) {
  const made = document.createElement(name);
  made.append(...children);
  return made;
}

function resultItem({ id, page, title, text, terms }) {
  const link = element('a', page === title ? page : `${page} › ${title}`);
  link.href = id;
  const at = Math.max(0, text.toLowerCase().indexOf(terms[0]));
  const before = at > BEFORE ? `…${text.slice(at - BEFORE, at).replace(/^\w* /, '')}` : text.slice(0, at);
  const after = at + AFTER < text.length ? `${text.slice(at, at + AFTER).replace(/ \w*$/, '')}…` : text.slice(at);
  return element('li', link, element('p', before + after));
}

async function search() {
  loading ??= loadIndex();
  const find = await loading.catch(() => undefined);
  const query = field.value.trim();
  const found = find?.(query).slice(0, MAX_RESULTS) ?? [];
  const count = found.length === 0 ? `Nothing was found for “${query}”.` : `Best matches: ${found.length}`;
  results.hidden = query === '';
  window.scrollTo(0, 0);
  results.querySelector('p').textContent = find === undefined ? 'The search could not be loaded. Check the connection and reload.' : count;
  results.querySelector('ol').replaceChildren(...found.map(resultItem));
}

field.addEventListener('input', search);
field.addEventListener('keydown', ({ key, isComposing }) => key === 'Enter' && !isComposing && results.querySelector('a')?.click());
results.addEventListener('click', ({ target }) => {
  if (target.closest('a') === null) return;
  field.value = '';
  results.hidden = true;
});
