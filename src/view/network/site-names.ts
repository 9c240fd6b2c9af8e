/** The fewest characters that a name keeps. */
const SHORTEST = 3;

/** Returns a site's name, and then ever shorter forms. They lack its middle, because names such as us-east-1 differ at both ends. */
export function wordingsOfSite(name: string): readonly string[] {
  const letters = [...name];
  const keeping = (count: number): string =>
    [...letters.slice(0, Math.ceil(count / 2)), '…', ...letters.slice(-Math.floor(count / 2))].join('');
  return [name, ...Array.from({ length: letters.length - 1 - SHORTEST }, (_, dropped) => keeping(letters.length - 2 - dropped))];
}
