/** English: the header's search. */
export const PALETTE_EN = {
  title: 'Search',
  tooltip: (key: string): string => `Search scenarios, rules, the course and commands${key === '' ? '' : ` (${key})`}`,
  find: 'Search for',
  example: 'A question, a term or a command',
  nothing: 'No results',
  count: (count: number): string => (count === 1 ? '1 result' : `${count} results`),
  panel: (name: string): string => `Panel: ${name}`,
  theme: (name: string): string => `Colours: ${name}`,
};
