/** Finds and ranks sections of the manual. */
const STOP_WORDS = new Set('a an and are can do does for how i in is it my of on or the to what where with'.split(' '));

/** Chinese has no spaces, so each character is a term. */
const tokenize = (text) => text.toLowerCase().match(/\p{Script=Han}|[\p{Script=Latin}\d]+/gu) ?? [];

/** Removes a common English ending, so that "crashing nodes" finds "a node crashes". */
const stem = (term) => term.replace(/(?<=\w{3})(?:ings?|ed|es|e|(?<!s)s)$/, '');

/** Returns a function from a query to the sections that have all its words or, if there are none, any of them. */
export function createSearch(MiniSearch, sections) {
  const index = new MiniSearch({
    fields: ['page', 'title', 'text'],
    storeFields: ['page', 'title', 'text'],
    tokenize,
    // The whole word is indexed too, so that it is found while it is being typed.
    processTerm: (term) => [...new Set([stem(term), term])],
    searchOptions: { boost: { title: 4, page: 2 }, processTerm: stem, prefix: true, fuzzy: (term) => (term.length > 5 ? 1 : false) },
  });
  index.addAll(sections);
  return (query) => {
    const words =
      tokenize(query)
        .filter((word) => !STOP_WORDS.has(word))
        .join(' ') || query;
    const found = index.search(words, { combineWith: 'AND' });
    return found.length > 0 ? found : index.search(words, { combineWith: 'OR' });
  };
}
