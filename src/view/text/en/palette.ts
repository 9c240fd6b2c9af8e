/** English: the command palette. */
export const PALETTE_EN = {
  title: 'Commands',
  find: 'Find a command',
  nothing: 'No matching command',
  count: (count: number): string => (count === 1 ? '1 command' : `${count} commands`),
  panel: (name: string): string => `Panel: ${name}`,
  theme: (name: string): string => `Colours: ${name}`,
  scenario: (name: string): string => `Scenario: ${name}`,
};
