/** English: the header's search. */
export const PALETTE_EN = {
  title: 'Search',
  tooltip: (key: string): string => `Search scenarios, rules, the course, the manual and commands${key === '' ? '' : ` (${key})`}`,
  find: 'Search for',
  example: 'A term or a command',
  examples: ['quorum', 'split vote', 'Figure 8', 'crash the leader', 'export'],
  examplesNote: 'These are examples. The search covers the course, scenarios, rules, commands and the manual.',
  nothing: 'No results',
  count: (count: number): string => (count === 1 ? '1 result' : `${count} results`),
  choose: 'These commands change the run. Choose one with ↓, or click it.',
  tooLong: (limit: number): string => `Only the first ${limit} characters are searched.`,
  option: (name: string): string => `Option of a new cluster: ${name}`,
  optionKeywords: 'turn on, turn off, enable, disable, change, set, setting',
  shape: (name: string): string => `Divide the network: ${name}`,
  toggle: (name: string): string => `Turn on or off: ${name}`,
  panel: (name: string): string => `Panel: ${name}`,
  theme: (name: string): string => `Colours: ${name}`,
};
